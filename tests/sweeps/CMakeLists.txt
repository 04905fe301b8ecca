# Whether a sweep runs what its author meant.
pcs_add_python_test(overrides.py PARTS sweep scenario store SANITIZED)
pcs_add_python_test(first_attempts.py PARTS sweep scenario SANITIZED_LONG)
pcs_add_python_test(random_files.py PARTS sweep scenario SANITIZED_LONG CASES Few)
pcs_add_python_test(random_files.py:long PARTS sweep scenario LONG TIMEOUT 1500 CASES Many)
