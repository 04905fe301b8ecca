# The kind parameter-server: docs/algorithms/parameter-server.md.
pcs_add_python_test(closed_forms.py PARTS servers SANITIZED TIMEOUT 300 CASES ClosedForms)
pcs_add_python_test(summary.py PARTS servers SANITIZED TIMEOUT 300 CASES Summary)
pcs_add_python_test(training.py PARTS servers SANITIZED TIMEOUT 300 CASES Training)
pcs_add_python_test(comparisons.py PARTS servers report TIMEOUT 300 CASES Comparisons)
pcs_add_python_test(comparisons.py:Plots PARTS servers report LONG TIMEOUT 300 CASES Plots)
pcs_add_python_test(machines.py PARTS servers machine LONG TIMEOUT 300 CASES Machines)
