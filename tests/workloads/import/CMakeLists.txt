pcs_add_criterion_test(cells.c PARTS import SANITIZED
  QUICK --filter "*/!(at_most_one*)"
  SOURCES statistics.c LIBS pcs_workloads)

pcs_add_python_test(evidence.py PARTS import SANITIZED TIMEOUT 200)
pcs_add_python_test(forms.py PARTS import SANITIZED TIMEOUT 200)
pcs_add_python_test(logs.py PARTS import SANITIZED TIMEOUT 200)
pcs_add_python_test(misleading.py PARTS import SANITIZED QUICK TIMEOUT 200)
pcs_add_python_test(mpi_calls.py PARTS import SANITIZED TIMEOUT 200)
pcs_add_python_test(job_labels.py PARTS import SANITIZED_LONG QUICK TIMEOUT 600)
pcs_add_python_test(profiles.py PARTS import SANITIZED TIMEOUT 200)
pcs_add_python_test(read_errors.py PARTS import SANITIZED)
pcs_add_python_test(bare_times.py PARTS import SANITIZED)
pcs_add_python_test(wordings.py PARTS import SANITIZED)
pcs_add_python_test(drawn_logs.py PARTS import SANITIZED_LONG TIMEOUT 200)
pcs_add_python_test(drawn_logs.py:long PARTS import LONG TIMEOUT 900 ENVIRONMENT PCS_LOGS=3000)
pcs_add_python_test(accounts.py PARTS import SANITIZED)
pcs_add_python_test(drawn_accounts.py PARTS import SANITIZED_LONG TIMEOUT 200)
pcs_add_python_test(drawn_accounts.py:long PARTS import LONG TIMEOUT 900 ENVIRONMENT PCS_LOGS=2000)
pcs_add_python_test(random_evidence.py PARTS import LONG SANITIZED_LONG TIMEOUT 200)
pcs_add_python_test(random_forms.py PARTS import LONG SANITIZED_LONG TIMEOUT 200)

pcs_add_script_test(import.sh PARTS import SANITIZED)
pcs_add_python_test(in_scenarios.py PARTS import workloads scenario SANITIZED_LONG)
