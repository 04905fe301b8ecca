# Whether a sweep runs what its author meant.
pcs_add_python_test(overrides.py PARTS sweep scenario store SANITIZED)
pcs_add_python_test(kind_conflicts.py PARTS sweep scenario SANITIZED)
pcs_add_python_test(owned_keys.py PARTS sweep scenario SANITIZED_LONG QUICK)
pcs_add_python_test(first_attempts.py PARTS sweep scenario SANITIZED_LONG)
pcs_add_python_test(variation.py PARTS sweep scenario SANITIZED_LONG)
pcs_add_python_test(random_files.py PARTS sweep scenario SANITIZED_LONG QUICK CASES Few)
pcs_add_python_test(random_files.py:long PARTS sweep scenario LONG TIMEOUT 1500 CASES Many)

# Folders as operands, and the sweep file that a folder stores.
pcs_add_python_test(file_cells.py PARTS sweep report SANITIZED)
pcs_add_python_test(folders.py PARTS sweep scenario store SANITIZED INTEGRATION)
pcs_add_python_test(stands_alone.py PARTS sweep scenario store policies SANITIZED)
pcs_add_python_test(stored_sweep.py PARTS sweep scenario SANITIZED_LONG INTEGRATION)

pcs_add_criterion_test(sweep.c PARTS sweep SANITIZED HELPERS scenario_file.c LIBS pcs_scenario)
pcs_add_criterion_test(sweep_plan.c PARTS sweep SANITIZED
  HELPERS scenario_file.c LIBS pcs_sweep pcs_built_in)

pcs_add_script_test(sweep_files.sh PARTS sweep SANITIZED)
pcs_add_script_test(sweep.sh PARTS sweep SANITIZED TIMEOUT 300)
pcs_add_script_test(sweep_crash.sh PARTS sweep store TIMEOUT 300)
pcs_add_script_test(sweep_disk.sh PARTS sweep store)
pcs_add_script_test(sweep_ready.sh PARTS sweep)
pcs_add_script_test(knee.sh PARTS sweep TIMEOUT 300)

# These start their own sshd, munge and Slurm on the loopback interface.
pcs_add_script_test(sweep_hosts.sh PARTS sweep CLUSTER TIMEOUT 300)
pcs_add_script_test(sweep_slurm.sh PARTS sweep CLUSTER TIMEOUT 600)

pcs_add_script_test(changed_data.sh PARTS store sweep SANITIZED TIMEOUT 300)
pcs_add_script_test(engines.sh PARTS store sweep SANITIZED TIMEOUT 300)
pcs_add_script_test(old_sweeps.sh PARTS store report sweep SANITIZED TIMEOUT 300)
pcs_add_script_test(sweep_options.sh PARTS store sweep SANITIZED TIMEOUT 300)
pcs_add_script_test(address_limits.sh PARTS sweep INTEGRATION)
pcs_add_python_test(kept_files.py PARTS store sweep SANITIZED)
# A run that the built-in machine ends early does not release what its ranks have allocated.
pcs_add_python_test(policy_check.py PARTS policies sweep SANITIZED_LONG TIMEOUT 600
  ENVIRONMENT LSAN_OPTIONS=detect_leaks=0)
pcs_add_python_test(doubts.py PARTS sweep rounds)
