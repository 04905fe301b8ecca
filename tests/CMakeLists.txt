add_library(pcs_quiet_fork OBJECT helpers/quiet_fork.c)
target_link_libraries(pcs_quiet_fork PRIVATE PkgConfig::CRITERION pcs_warnings)

pcs_add_subdirectories()
