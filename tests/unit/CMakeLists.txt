pcs_add_criterion_test(unit stream SOURCES stream.c LIBS pcs_workloads)
pcs_add_criterion_test(unit workloads SOURCES workloads.c distributions.c LIBS pcs_workloads)
pcs_add_criterion_test(unit draws SOURCES draws.c LIBS pcoll_core pcs_workloads)
pcs_add_criterion_test(unit schedule SOURCES schedule.c LIBS pcoll_core)
pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET libxxhash)
pkg_check_modules(JANSSON REQUIRED IMPORTED_TARGET jansson)
pcs_add_criterion_test(unit orders TIMEOUT 600 SOURCES orders.c orders_of_tokens.c explore.c
  ../helpers/memory.c ../helpers/memory_pauses.c ../helpers/memory_ranks.c ../helpers/memory_tables.c
  LIBS pcoll_core GSL::gsl PkgConfig::XXHASH)
set_property(TEST unit.orders APPEND PROPERTY ENVIRONMENT "CRITERION_TEST_PATTERN=orders/*")
add_test(NAME unit.orders_long COMMAND unit_orders --filter "orders_long/*")
set_tests_properties(unit.orders_long PROPERTIES LABELS "unit;long" TIMEOUT 2400 COST 300)
pcs_add_criterion_test(unit platforms TIMEOUT 60 SOURCES platforms.c LIBS pcs_platforms)
pcs_add_criterion_test(unit aries_ways TIMEOUT 60 SOURCES aries_ways.c LIBS pcs_platforms)
pcs_add_criterion_test(unit hostfile TIMEOUT 60 SOURCES hostfile.c LIBS pcs_platforms)
pcs_add_criterion_test(unit quantity SOURCES quantity.c LIBS pcs_scenario)
pcs_add_criterion_test(unit scenario TIMEOUT 300
  SOURCES keys.c scenario.c scenario_errors.c scenario_file.c scenario_fuzz.c LIBS pcs_scenario)
pcs_add_criterion_test(unit sweep SOURCES sweep.c scenario_file.c LIBS pcs_scenario)
pcs_add_criterion_test(unit trace SOURCES trace.c trace_numbers.c trace_errors.c trace_text.c
  LIBS pcs_analysis)
pcs_add_criterion_test(unit timeline SOURCES timeline.c
  LIBS pcs_analysis PkgConfig::JANSSON)
pcs_add_criterion_test(unit html SOURCES html.c LIBS pcs_analysis)
pcs_add_criterion_test(unit summary SOURCES summary.c trace_text.c LIBS pcs_analysis)
pcs_add_criterion_test(unit runs SOURCES runs.c trace_text.c LIBS pcs_analysis)
pcs_add_criterion_test(unit delays SOURCES delay_models.c tables.c LIBS pcs_workloads)
pcs_add_criterion_test(unit sparse_select SOURCES sparse_select.c ../helpers/sparse_ranks.c
  LIBS pcoll_sparse m)
pcs_add_criterion_test(unit layers SOURCES layers.c LIBS pcs_workloads)
pcs_add_criterion_test(unit gradients SOURCES gradients.c LIBS pcs_workloads)
pcs_add_criterion_test(unit analysis SOURCES confidence.c metrics.c
  LIBS pcs_analysis)
pcs_add_criterion_test(unit answer SOURCES answer.c LIBS pcs_analysis)
pcs_add_criterion_test(unit train SOURCES train.c LIBS pcs_train)
pcs_add_criterion_test(unit stop SOURCES stop.c LIBS pcoll_core)
