pcs_add_script_test(usage.sh PARTS run)
pcs_add_script_test(bench.sh PARTS bench)
pcs_add_script_test(shipped.sh PARTS run)
pcs_add_script_test(spellings.sh PARTS compare run sweep SANITIZED)

pcs_add_python_test(key_overview.py PARTS run)
pcs_add_python_test(progress.py PARTS run sweep CASES Terminal)
pcs_add_python_test(progress.py:long PARTS run sweep LONG CASES Elsewhere)
pcs_add_python_test(forecast.py PARTS run sweep python INTEGRATION)
