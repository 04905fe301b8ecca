# Partial kinds that cancel late work, or that have a round every few steps.
pcs_add_criterion_test(cancel.c PARTS algorithms run SANITIZED_LONG TIMEOUT 600
  SOURCES local_steps.c ../groups/run.c LIBS pcs_simulate pcs_built_in)

pcs_add_python_test(scenarios.py PARTS run groups SANITIZED_LONG TIMEOUT 600)
