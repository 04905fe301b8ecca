pcs_add_criterion_test(unit compare_parts PARTS compare
  SOURCES parts.c rounding.c LIBS pcs_compare pcs_built_in)
pcs_add_criterion_test(compare statistics PARTS compare LONG SANITIZED_LONG TIMEOUT 600
  SOURCES statistics.c LIBS pcs_compare pcs_built_in)
pcs_add_criterion_test(compare culprits PARTS compare LONG SANITIZED_LONG TIMEOUT 600
  SOURCES culprits.c random_jobs.c LIBS pcs_compare pcs_built_in)
pcs_add_script_test(compare cases PARTS compare LONG SANITIZED_LONG TIMEOUT 900)
pcs_add_script_test(compare options PARTS compare TIMEOUT 600)
pcs_add_script_test(compare long_log PARTS compare LONG SANITIZED)
pcs_add_script_test(compare trace_copies PARTS compare workloads TIMEOUT 300)
pcs_add_criterion_test(unit trace_copies PARTS compare workloads
  SOURCES trace_copies.c LIBS pcs_compare pcs_built_in)

foreach(name advised_line equal_work input_notes loop_collectives recorded_jobs recorded_network
             slow_ranks)
  add_test(NAME compare.${name} COMMAND python3 -B "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py")
  pcs_declare_test(compare.${name} PARTS compare import SANITIZED_LONG TIMEOUT 300)
endforeach()
