file(GLOB sources CONFIGURE_DEPENDS *.c)
file(GLOB_RECURSE nested CONFIGURE_DEPENDS distributions/*.c import/*.c)
pcs_add_library(pcs_workloads ${sources} ${nested})
target_include_directories(pcs_workloads SYSTEM PRIVATE "${RANDOM123_INCLUDE_DIR}")
target_link_libraries(pcs_workloads PUBLIC Threads::Threads pcs_text GSL::gsl m)

add_subdirectory(train)
