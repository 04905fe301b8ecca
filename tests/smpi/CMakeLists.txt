smpi_add_program(pingpong pingpong.c)
target_link_libraries(pingpong PRIVATE pcs_warnings)
add_executable(simgrid_reads simgrid_reads.c)
target_link_libraries(simgrid_reads PRIVATE SMPI::simgrid pcs_warnings)
pcs_add_script_test(smpi platform_load PARTS platforms LONG SANITIZED_LONG TIMEOUT 300)
set_property(TEST smpi.platform_load APPEND PROPERTY ENVIRONMENT "PCS_SMPIRUN=${SMPI_SMPIRUN}")
pcs_add_script_test(smpi user_files PARTS platforms)
# SimGrid crashes on one of the files, and the test checks how that is explained.
set_property(TEST smpi.user_files APPEND PROPERTY
  ENVIRONMENT_MODIFICATION "ASAN_OPTIONS=string_append::handle_segv=0")

pcs_add_criterion_test(smpi network PARTS platforms SANITIZED_LONG TIMEOUT 300
  SOURCES network.c ../helpers/smpi_world.c LIBS pcs_platforms SMPI::simgrid)
pcs_add_criterion_test(smpi mail PARTS machine TIMEOUT 60
  SOURCES mail.c ../helpers/smpi_world.c LIBS pcs_machine_smpi pcoll_net pcs_platforms)
pcs_add_script_test(smpi platform_library PARTS platforms LONG SANITIZED_LONG)
pcs_add_script_test(smpi scale PARTS platforms)
pcs_add_script_test(smpi tree_links PARTS platforms)
pcs_add_script_test(smpi thread_contexts PARTS machine)
pcs_add_script_test(smpi host_speeds PARTS platforms)
set_property(TEST smpi.thread_contexts smpi.host_speeds APPEND PROPERTY
  ENVIRONMENT "PCS_SMPIRUN=${SMPI_SMPIRUN}")
pcs_add_script_test(smpi user_xml PARTS platforms)
pcs_add_script_test(smpi free_calls PARTS machine docs)
