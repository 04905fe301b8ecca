pcs_add_script_test(usage.sh PARTS run)
pcs_add_script_test(bench.sh PARTS bench)
pcs_add_script_test(shipped.sh PARTS run)
pcs_add_script_test(spellings.sh PARTS compare run sweep SANITIZED)

pcs_add_python_test(key_overview.py PARTS run)
pcs_add_python_test(progress.py PARTS run sweep CASES Terminal)
pcs_add_python_test(progress.py:long PARTS run sweep LONG CASES Elsewhere)
pcs_add_python_test(forecast.py PARTS run sweep python INTEGRATION)
pcs_add_python_test(terminal.py PARTS run CASES Help)
pcs_add_python_test(terminal.py:results PARTS run sweep report compare validate bench INTEGRATION
  CASES Results)
pcs_add_python_test(user_locale.py PARTS compare report)
pcs_add_python_test(vocabulary.py PARTS run sweep report INTEGRATION)
