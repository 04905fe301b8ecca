pcs_add_script_test(costs.sh PARTS algorithms)
pcs_add_script_test(skew.sh PARTS algorithms TIMEOUT 120)
pcs_add_script_test(quorum.sh PARTS algorithms TIMEOUT 900)
pcs_add_script_test(rules.sh PARTS algorithms LONG TIMEOUT 300)
pcs_add_script_test(staleness.sh PARTS algorithms TIMEOUT 300)
add_executable(stat_recursion recursion.c)
target_include_directories(stat_recursion PRIVATE "${PROJECT_SOURCE_DIR}")
target_compile_options(stat_recursion PRIVATE -Wall -Wextra)
target_link_libraries(stat_recursion PRIVATE pcoll_core pcs_workloads pcs_sanitizer m)
pcs_add_script_test(recursion.sh PARTS algorithms LONG TIMEOUT 600)

pcs_add_script_test(steps.sh PARTS algorithms INTEGRATION)

pcs_add_script_test(buckets.sh PARTS algorithms TIMEOUT 300)
pcs_add_script_test(model_sync.sh PARTS algorithms TIMEOUT 300)

# The settings, closed forms and figures of docs/algorithms/catalogue.md.
pcs_add_python_test(failures.py PARTS algorithms docs LONG TIMEOUT 300)
pcs_add_python_test(settings.py PARTS algorithms docs TIMEOUT 300)
pcs_add_python_test(staleness.py PARTS algorithms docs LONG TIMEOUT 300)

pcs_add_criterion_test(pipelining.c PARTS algorithms run train SANITIZED TIMEOUT 600
  HELPERS run.c LIBS pcs_simulate pcs_built_in)
pcs_add_python_test(pipelining.py PARTS algorithms run report SANITIZED_LONG TIMEOUT 600)

# Partial kinds that cancel late work, or that have a round every few steps.
pcs_add_criterion_test(cancel.c PARTS algorithms run SANITIZED_LONG TIMEOUT 600
  SOURCES local_steps.c HELPERS run.c LIBS pcs_simulate pcs_built_in)

pcs_add_python_test(compute_limit.py PARTS algorithms run sweep TIMEOUT 300)

pcs_add_python_test(scenarios.py PARTS run groups SANITIZED_LONG TIMEOUT 600)

pcs_add_criterion_test(spelling.c PARTS compare SANITIZED LIBS pcs_rules)
pcs_add_python_test(sharded_gradients.py PARTS sparse SANITIZED_LONG)
