pcs_add_criterion_test(unit exact_workload SOURCES exact_workload.c random_k.c LIBS pcs_scenario)
pcs_add_script_test(analysis metrics TIMEOUT 600)
pcs_add_script_test(analysis plots TIMEOUT 900)
pcs_add_script_test(analysis outputs TIMEOUT 600)
