pcs_add_criterion_test(unit compare_parts SOURCES parts.c LIBS pcs_compare pcs_built_in)
pcs_add_criterion_test(compare statistics TIMEOUT 600
  SOURCES statistics.c LIBS pcs_compare pcs_built_in)
pcs_add_script_test(compare cases TIMEOUT 900)
pcs_add_script_test(compare options TIMEOUT 600)
