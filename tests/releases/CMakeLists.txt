file(GLOB releases CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" [0-9]*)
foreach(release IN LISTS releases)
  pcs_add_script_test(releases commands.${release} PARTS store TIMEOUT 900 COMMAND commands.sh ${release})
  file(STRINGS ${release}/commands.txt needs_pytorch REGEX "^# pcoll_torch$")
  if(needs_pytorch AND NOT PCS_SANITIZER)
    pcs_add_script_test(releases pytorch.${release} PARTS store torch REAL TIMEOUT 300
      COMMAND commands.sh ${release} pytorch)
  endif()
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${release}/commands-frameworks.txt" AND NOT PCS_SANITIZER)
    pcs_add_script_test(releases frameworks.${release} PARTS store torch REAL TIMEOUT 300
      COMMAND commands.sh ${release} frameworks)
    # The release's script frees its port before the ranks bind it, so another test could take it.
    set_tests_properties(releases.frameworks.${release} PROPERTIES
      FIXTURES_REQUIRED current_python RUN_SERIAL TRUE)
  endif()
endforeach()
pcs_add_script_test(releases scenarios PARTS scenario SANITIZED)
