pcs_add_python_test(rounds.py PARTS policies SANITIZED TIMEOUT 600 CASES Quick)
pcs_add_python_test(rounds.py:long PARTS policies LONG TIMEOUT 600 CASES Long)
# A run that the built-in machine ends early does not release what its ranks have allocated.
pcs_add_python_test(failures.py PARTS policies SANITIZED TIMEOUT 600
  ENVIRONMENT LSAN_OPTIONS=detect_leaks=0 CASES Refusals Tables BuiltIn)
pcs_add_python_test(failures.py:long PARTS policies LONG TIMEOUT 600
  CASES Rounds Smpi Smpirun Ending)
