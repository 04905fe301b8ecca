pcs_add_python_test(pinned_replay.py PARTS algorithms validate)
pcs_add_python_test(tables.py PARTS algorithms docs machine platforms validate QUICK TIMEOUT 600
  CASES Tables)
pcs_add_python_test(tables.py:long PARTS docs platforms LONG TIMEOUT 600 CASES Predictions)
