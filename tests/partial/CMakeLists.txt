# Partial kinds that cancel late work, or that have a round every few steps.
pcs_add_criterion_test(machine partial PARTS run SANITIZED_LONG TIMEOUT 600
  SOURCES cancel.c local_steps.c ../groups/run.c LIBS pcs_simulate pcs_built_in)

add_test(NAME cli.partial COMMAND python3 -B "${CMAKE_CURRENT_SOURCE_DIR}/scenarios.py")
pcs_declare_test(cli.partial PARTS run groups SANITIZED_LONG TIMEOUT 600)
set_property(TEST cli.partial APPEND PROPERTY ENVIRONMENT
  "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/analysis")
