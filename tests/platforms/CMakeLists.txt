pcs_add_criterion_test(platforms.c PARTS platforms SANITIZED TIMEOUT 60 LIBS pcs_platforms)
pcs_add_criterion_test(aries_ways.c PARTS platforms SANITIZED TIMEOUT 60 LIBS pcs_platforms)
pcs_add_criterion_test(hostfile.c PARTS platforms SANITIZED TIMEOUT 60 LIBS pcs_platforms)

pcs_add_ranks_test(bisection.c PARTS platforms SANITIZED)
pcs_add_criterion_test(gpus.c PARTS platforms SANITIZED_LONG
  QUICK --filter
  "gpus/!(every_rule*|uneven*)"
  LIBS pcs_simulate pcs_built_in)
pcs_add_criterion_test(node_limit.c PARTS platforms SANITIZED LIBS pcs_simulate pcs_built_in)

pcs_add_script_test(platform.sh PARTS platforms)
pcs_add_script_test(gpus.sh PARTS platforms)
pcs_add_script_test(named_links.sh PARTS platforms scenario SANITIZED)
pcs_add_script_test(clusters.sh PARTS platforms TIMEOUT 300)
pcs_add_script_test(platform_scenario.sh PARTS platforms run TIMEOUT 300)

pcs_add_script_test(benchmark.sh PARTS platforms SANITIZED)
pcs_add_script_test(benchmark_forms.sh PARTS platforms LONG SANITIZED_LONG)
pcs_add_script_test(benchmark_fit.sh PARTS platforms compare)
pcs_add_script_test(outputs.sh PARTS platforms)
pcs_add_script_test(probe.sh PARTS platforms)
pcs_add_script_test(notices.sh PARTS platforms SANITIZED_LONG)
pcs_add_criterion_test(ineffective.c PARTS platforms scenario LONG SANITIZED_LONG
  HELPERS facts.c LIBS pcs_simulate pcs_built_in)

# The linker takes the model of torus.c, and then has no use for that of the library.
add_executable(pcollsim_with_torus torus.c $<TARGET_OBJECTS:pcollsim>)
target_link_libraries(pcollsim_with_torus PRIVATE pcs_compare pcs_sweep pcs_validate pcs_simulate
  pcs_built_in pcoll_core pcs_warnings pcs_sanitizer)

pcs_add_python_test(networks.py PARTS platforms)
pcs_add_python_test(new_model.py PARTS platforms)
pcs_add_python_test(gpu_fit.py PARTS platforms SANITIZED_LONG)
pcs_add_python_test(gpu_groups.py PARTS platforms groups rounds SANITIZED_LONG)
pcs_add_python_test(gpu_links.py PARTS platforms scenario SANITIZED_LONG)
pcs_add_python_test(link_bandwidth.py PARTS platforms scenario machine rounds QUICK TIMEOUT 300)
pcs_add_python_test(reduce_cost.py PARTS platforms SANITIZED_LONG QUICK TIMEOUT 300)
pcs_add_python_test(benchmark_doubts.py PARTS platforms compare INTEGRATION SANITIZED_LONG
  TIMEOUT 300)
