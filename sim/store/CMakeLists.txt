# What result folders and sweep folders share: locks, data digests and the records of runs.
file(GLOB sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_store ${sources})
target_link_libraries(pcs_store PUBLIC pcs_scenario pcs_analysis pcs_version PRIVATE PkgConfig::MD)

target_link_libraries(pcs_app PUBLIC pcs_store)
if(TARGET pcollsim-rank)
  target_sources(pcollsim-rank PRIVATE
    ../app/launch/actual_platform.c ../app/launch/smpi_command.c)
endif()
