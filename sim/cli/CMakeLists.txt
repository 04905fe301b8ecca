file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
add_executable(pcollsim ${sources})
target_include_directories(pcollsim PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(pcollsim PRIVATE pcs_simulate pcs_built_in pcoll_core pcs_analysis pcs_scenario pcs_platforms pcs_workloads pcs_version pcs_compat pcs_compare
  PkgConfig::SMARTCOLS PkgConfig::YAML GSL::gsl pcs_warnings pcs_sanitizer)
set_target_properties(pcollsim PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
