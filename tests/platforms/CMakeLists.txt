pcs_add_script_test(benchmark.sh PARTS platforms SANITIZED)
pcs_add_script_test(benchmark_forms.sh PARTS platforms LONG SANITIZED_LONG)
pcs_add_script_test(benchmark_fit.sh PARTS platforms compare)
pcs_add_script_test(outputs.sh PARTS platforms)
pcs_add_script_test(probe.sh PARTS platforms)
pcs_add_script_test(notices.sh PARTS platforms SANITIZED_LONG)
pcs_add_criterion_test(ineffective.c PARTS platforms scenario LONG SANITIZED_LONG
  SOURCES ../machine/facts.c LIBS pcs_simulate pcs_built_in)

# The linker takes the model of torus.c, and then has no use for that of the library.
add_executable(pcollsim_with_torus torus.c $<TARGET_OBJECTS:pcollsim>)
target_link_libraries(pcollsim_with_torus PRIVATE pcs_compare pcs_sweep pcs_validate pcs_simulate
  pcs_built_in pcoll_core pcs_warnings pcs_sanitizer)

pcs_add_python_test(networks.py PARTS platforms)
pcs_add_python_test(new_model.py PARTS platforms)
pcs_add_python_test(reduce_cost.py PARTS platforms SANITIZED_LONG TIMEOUT 300)
