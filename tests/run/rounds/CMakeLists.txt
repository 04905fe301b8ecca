pcs_add_criterion_test(agreement.c PARTS rounds INTEGRATION TIMEOUT 900
  SOURCES jobs.c LIBS pcs_simulate pcs_built_in)
pcs_add_criterion_test(model.c PARTS rounds SANITIZED TIMEOUT 600
  SOURCES rows.c jobs.c LIBS pcs_simulate pcs_built_in)
pcs_add_criterion_test(sizes.c PARTS rounds TIMEOUT 900
  SOURCES jobs.c LIBS pcs_simulate pcs_built_in)
pcs_add_script_test(commands.sh PARTS rounds TIMEOUT 600)
pcs_add_script_test(bench.sh PARTS bench rounds LONG TIMEOUT 600)
pcs_add_python_test(large_jobs.py PARTS rounds report sweep INTEGRATION TIMEOUT 600)
pcs_add_python_test(pipelined_costs.py PARTS rounds)
