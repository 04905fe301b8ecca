pcs_add_criterion_test(rounds agreement TIMEOUT 900 SOURCES agreement.c jobs.c
  LIBS pcs_simulate pcs_built_in)
pcs_add_criterion_test(unit rounds TIMEOUT 600 SOURCES model.c rows.c jobs.c
  LIBS pcs_simulate pcs_built_in)
pcs_add_criterion_test(rounds sizes TIMEOUT 900 SOURCES sizes.c jobs.c
  LIBS pcs_simulate pcs_built_in)
pcs_add_script_test(rounds commands TIMEOUT 600)
pcs_add_script_test(rounds bench TIMEOUT 600)
