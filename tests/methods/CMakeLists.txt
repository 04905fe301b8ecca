# The settings, closed forms and figures of docs/algorithms/catalogue.md.
pcs_add_python_test(failures.py PARTS algorithms docs LONG TIMEOUT 300)
pcs_add_python_test(settings.py PARTS algorithms docs TIMEOUT 300)
pcs_add_python_test(staleness.py PARTS algorithms docs LONG TIMEOUT 300)

pcs_add_criterion_test(pipelining.c PARTS algorithms run train SANITIZED TIMEOUT 600
  SOURCES ../groups/run.c LIBS pcs_simulate pcs_built_in)
pcs_add_python_test(pipelining.py PARTS algorithms run report SANITIZED_LONG TIMEOUT 600)
