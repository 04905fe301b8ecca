pcs_add_criterion_test(unit exact_workload PARTS workloads
  SOURCES exact_workload.c random_k.c LIBS pcs_scenario)
pcs_add_script_test(analysis metrics PARTS report TIMEOUT 600)
pcs_add_script_test(analysis plots PARTS report TIMEOUT 900)
pcs_add_script_test(analysis outputs PARTS workloads report TIMEOUT 600)

foreach(name agreement assumptions findings limiting_links long_names messages nested_models
    network_noise print_plots recordings revisions seeds settings window)
  add_test(NAME analysis.${name} COMMAND python3 -B "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py")
  set(tier SANITIZED_LONG)
  if(name MATCHES "agreement|findings")
    list(APPEND tier LONG)
  endif()
  pcs_declare_test(analysis.${name} PARTS report compare ${tier} TIMEOUT 600)
endforeach()
