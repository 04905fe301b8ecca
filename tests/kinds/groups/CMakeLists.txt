# Rounds over groups, replicas of several GPUs, and the in-order result.
pcs_add_criterion_test(grouping.c PARTS groups SANITIZED LIBS pcs_scenario)
pcs_add_criterion_test(orders.c PARTS groups orders LONG SANITIZED_LONG TIMEOUT 600
  SOURCES world.c LIBS pcoll_core)
pcs_add_criterion_test(mixing.c PARTS groups SANITIZED TIMEOUT 300
  HELPERS ranks.c shown.c LIBS pcoll_net pcs_built_in)
pcs_add_criterion_test(closed_forms.c PARTS groups SANITIZED_LONG
  QUICK --filter
  "*/!(expected_step*)"
  TIMEOUT 600 SOURCES gossip.c neighbours.c replicas.c training.c HELPERS run.c
  LIBS pcs_simulate pcs_built_in)

# The test against PyTorch reads the simulated weights, which no result file holds.
add_executable(groups_training_data training_data.c)
target_link_libraries(groups_training_data PRIVATE
  pcs_simulate pcs_built_in pcs_warnings pcs_sanitizer)
target_link_options(groups_training_data PRIVATE LINKER:--wrap=pcs_training_board_note)
pcs_add_script_test(pytorch.sh PARTS train groups REAL TIMEOUT 600)
pcs_add_script_test(commands.sh PARTS groups TIMEOUT 300)
