pcs_add_criterion_test(parts.c PARTS compare SANITIZED
  SOURCES rounding.c LIBS pcs_compare pcs_built_in)
pcs_add_criterion_test(statistics.c PARTS compare LONG SANITIZED_LONG TIMEOUT 600
  LIBS pcs_compare pcs_built_in)
pcs_add_criterion_test(culprits.c PARTS compare LONG SANITIZED_LONG TIMEOUT 600
  SOURCES random_jobs.c LIBS pcs_compare pcs_built_in)
pcs_add_script_test(cases.sh PARTS compare LONG SANITIZED_LONG TIMEOUT 900)
pcs_add_script_test(options.sh PARTS compare SANITIZED INTEGRATION TIMEOUT 600)
pcs_add_script_test(long_log.sh PARTS compare LONG SANITIZED_LONG)
pcs_add_script_test(trace_copies.sh PARTS compare workloads SANITIZED INTEGRATION TIMEOUT 300)
pcs_add_criterion_test(trace_copies.c PARTS compare workloads SANITIZED
  LIBS pcs_compare pcs_built_in)

foreach(name advised_line loop_collectives slow_ranks)
  pcs_add_python_test(${name}.py PARTS compare import SANITIZED_LONG QUICK TIMEOUT 300)
endforeach()
pcs_add_python_test(changed_jobs.py PARTS compare SANITIZED_LONG TIMEOUT 300
  QUICK -k repair_keeps -k exported)
pcs_add_python_test(noise.py PARTS compare SANITIZED_LONG QUICK -k balancing TIMEOUT 300)
pcs_add_python_test(noise.py:long PARTS compare LONG TIMEOUT 900 ENVIRONMENT PCS_JOBS=150)
pcs_add_python_test(advice.py PARTS compare INTEGRATION TIMEOUT 300)
pcs_add_python_test(advice.py:long PARTS compare LONG TIMEOUT 900
  ENVIRONMENT PCS_JOBS=300 PCS_SEED=1001)
pcs_add_python_test(drawn_gains.py PARTS compare import INTEGRATION TIMEOUT 300)
pcs_add_python_test(drawn_gains.py:long PARTS compare import LONG TIMEOUT 900
  ENVIRONMENT PCS_JOBS=660)
pcs_add_python_test(measured_step.py PARTS compare import SANITIZED_LONG TIMEOUT 300)
pcs_add_python_test(measured_step.py:long PARTS compare import LONG TIMEOUT 900
  ENVIRONMENT PCS_JOBS=600)
pcs_add_python_test(headline_range.py:long PARTS compare import LONG TIMEOUT 900
  ENVIRONMENT PCS_JOBS=300 PCS_SEED=1001)
foreach(name equal_work headline_range input_notes recorded_hosts recorded_jobs recorded_network)
  pcs_add_python_test(${name}.py PARTS compare import SANITIZED_LONG TIMEOUT 300)
endforeach()

pcs_add_criterion_test(answer.c PARTS compare SANITIZED
  SOURCES slow_ranks.c LIBS pcs_compare pcs_built_in)

pcs_add_script_test(answer/compare.sh PARTS compare LONG TIMEOUT 600)

pcs_add_script_test(compare.sh PARTS compare SANITIZED TIMEOUT 600)
