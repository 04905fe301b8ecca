pcs_add_script_test(releases commands TIMEOUT 900)
pcs_add_script_test(releases scenarios)
