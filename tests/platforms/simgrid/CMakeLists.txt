pcs_add_criterion_test(xml.c PARTS platforms SANITIZED LIBS pcs_platforms pcs_text)

smpi_add_program(pingpong pingpong.c)
target_link_libraries(pingpong PRIVATE pcs_warnings)
add_executable(simgrid_reads simgrid_reads.c)
target_link_libraries(simgrid_reads PRIVATE SMPI::simgrid pcs_warnings)
pcs_add_script_test(platform_load.sh PARTS platforms LONG UBSAN_LONG TIMEOUT 300)
# SimGrid crashes on one of the files, and the test checks how that is explained.
pcs_add_script_test(user_files.sh PARTS platforms SANITIZED
  PROPERTIES ENVIRONMENT_MODIFICATION "ASAN_OPTIONS=string_append::handle_segv=0")

pcs_add_criterion_test(network.c PARTS platforms UBSAN_LONG INTEGRATION TIMEOUT 300
  HELPERS smpi_world.c LIBS pcs_platforms SMPI::simgrid)
pcs_add_script_test(platform_library.sh PARTS platforms LONG UBSAN_LONG)
pcs_add_script_test(scale.sh PARTS platforms SANITIZED)
pcs_add_script_test(tree_links.sh PARTS platforms SANITIZED)
pcs_add_python_test(random_networks.py PARTS platforms machine CASES Few)
pcs_add_python_test(random_networks.py:long PARTS platforms machine LONG TIMEOUT 600 CASES Many)
pcs_add_script_test(host_speeds.sh PARTS platforms SANITIZED)
pcs_add_script_test(user_xml.sh PARTS platforms SANITIZED)
pcs_add_script_test(missing_units.sh PARTS platforms run SANITIZED_LONG)

add_executable(write_platform write_platform.c)
target_link_libraries(write_platform PRIVATE pcs_platforms pcs_warnings pcs_sanitizer)
pcs_add_script_test(platforms.sh PARTS platforms)

pcs_add_script_test(describe.sh PARTS platforms INTEGRATION)
