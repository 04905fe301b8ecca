pcs_add_script_test(platforms benchmark PARTS platforms SANITIZED)
pcs_add_script_test(platforms benchmark_forms PARTS platforms LONG SANITIZED_LONG)
pcs_add_script_test(platforms benchmark_fit PARTS platforms compare)
pcs_add_script_test(platforms outputs PARTS platforms)
pcs_add_script_test(platforms probe PARTS platforms)
pcs_add_script_test(platforms notices PARTS platforms SANITIZED_LONG)
pcs_add_criterion_test(platforms ineffective PARTS platforms scenario LONG SANITIZED_LONG
  SOURCES ineffective.c ../machine/facts.c LIBS pcs_simulate pcs_built_in)
