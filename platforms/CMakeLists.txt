file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_platforms ${sources})
target_link_libraries(pcs_platforms PRIVATE pcs_text pcs_workloads GSL::gsl)
