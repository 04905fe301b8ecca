pcs_add_criterion_test(rounds agreement PARTS rounds TIMEOUT 900 SOURCES agreement.c jobs.c
  LIBS pcs_simulate pcs_built_in)
pcs_add_criterion_test(unit rounds PARTS rounds TIMEOUT 600 SOURCES model.c rows.c jobs.c
  LIBS pcs_simulate pcs_built_in)
pcs_add_criterion_test(rounds sizes PARTS rounds TIMEOUT 900 SOURCES sizes.c jobs.c
  LIBS pcs_simulate pcs_built_in)
pcs_add_script_test(rounds commands PARTS rounds TIMEOUT 600)
pcs_add_script_test(rounds bench PARTS bench rounds LONG TIMEOUT 600)
