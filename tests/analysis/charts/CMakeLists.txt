pcs_add_criterion_test(axis_names.c PARTS report SANITIZED LIBS pcs_analysis)

pcs_add_script_test(plots.sh PARTS report SANITIZED INTEGRATION TIMEOUT 900)
pcs_add_script_test(own_plots.sh PARTS docs report LONG)
pcs_add_python_test(baselines.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(maps.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(print_plots.py PARTS report SANITIZED_LONG TIMEOUT 600)
pcs_add_python_test(page_plots.py:long PARTS report LONG SANITIZED_LONG TIMEOUT 600 CASES Long)
pcs_add_python_test(page_plots.py PARTS report SANITIZED_LONG TIMEOUT 600 CASES Quick)
