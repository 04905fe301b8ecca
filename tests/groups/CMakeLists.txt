# Rounds over groups, replicas of several GPUs, and the in-order result.
pcs_add_criterion_test(unit grouping PARTS groups SOURCES grouping.c LIBS pcs_scenario)
pcs_add_criterion_test(unit group_orders PARTS groups orders LONG SANITIZED_LONG TIMEOUT 600
  SOURCES orders.c world.c LIBS pcoll_core)
pcs_add_criterion_test(machine group_mixing PARTS groups TIMEOUT 300
  SOURCES mixing.c ../helpers/ranks.c ../helpers/shown.c LIBS pcoll_net pcs_built_in)
pcs_add_criterion_test(machine groups PARTS groups SANITIZED_LONG TIMEOUT 600
  SOURCES closed_forms.c gossip.c neighbours.c replicas.c run.c training.c
  LIBS pcs_simulate pcs_built_in)

# The test against PyTorch reads the simulated weights, which no result file holds.
add_executable(groups_training_data training_data.c)
target_link_libraries(groups_training_data PRIVATE
  pcs_simulate pcs_built_in pcs_warnings pcs_sanitizer)
target_link_options(groups_training_data PRIVATE LINKER:--wrap=pcs_training_board_note)
pcs_add_script_test(groups pytorch PARTS train groups REAL TIMEOUT 600)
pcs_add_script_test(groups commands PARTS groups TIMEOUT 300)
