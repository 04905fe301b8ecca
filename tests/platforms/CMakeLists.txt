pcs_add_script_test(platforms benchmark PARTS platforms SANITIZED)
pcs_add_script_test(platforms outputs PARTS platforms)
pcs_add_script_test(platforms probe PARTS platforms)
