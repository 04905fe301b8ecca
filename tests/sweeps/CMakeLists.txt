# Whether a sweep runs what its author meant.
pcs_add_python_test(sweeps.overrides overrides.py PARTS sweep scenario store SANITIZED)
pcs_add_python_test(sweeps.first_attempts first_attempts.py PARTS sweep scenario SANITIZED_LONG)
pcs_add_python_test(sweeps.random random_files.py PARTS sweep scenario SANITIZED_LONG CASES Few)
pcs_add_python_test(sweeps.random_long random_files.py PARTS sweep scenario LONG TIMEOUT 1500 CASES Many)
