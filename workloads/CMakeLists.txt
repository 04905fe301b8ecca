file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_workloads ${sources})
target_include_directories(pcs_workloads SYSTEM PRIVATE "${RANDOM123_INCLUDE_DIR}")
target_link_libraries(pcs_workloads PUBLIC Threads::Threads pcs_text GSL::gsl m)
