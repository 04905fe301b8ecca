# What result folders and sweep folders share: locks and the records of runs.
file(GLOB sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_store ${sources})
target_link_libraries(pcs_store PUBLIC pcs_scenario pcs_analysis pcs_version PRIVATE PkgConfig::MD)
