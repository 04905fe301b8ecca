pcs_add_script_test(platforms benchmark)
pcs_add_script_test(platforms outputs)
pcs_add_script_test(platforms probe)
