pcs_add_criterion_test(unit stream PARTS workloads SOURCES stream.c LIBS pcs_workloads)
pcs_add_criterion_test(unit workloads PARTS workloads
  SOURCES workloads.c distributions.c LIBS pcs_workloads)
pcs_add_criterion_test(unit draws PARTS algorithms SOURCES draws.c LIBS pcoll_core pcs_workloads)
pcs_add_criterion_test(unit schedule PARTS algorithms SOURCES schedule.c LIBS pcoll_core)
pcs_add_criterion_test(unit orders PARTS orders SANITIZED_LONG TIMEOUT 600 CASES "orders/*"
  SOURCES orders.c orders_of_tokens.c orders_of_terms.c orders_of_receives.c explore.c
  ../helpers/memory.c ../helpers/memory_pauses.c ../helpers/memory_ranks.c ../helpers/memory_tables.c
  LIBS pcoll_core GSL::gsl PkgConfig::XXHASH)
pcs_add_criterion_cases(unit.orders_wide unit_orders "orders_wide/*"
  PARTS orders LONG SANITIZED TIMEOUT 600)
pcs_add_criterion_cases(unit.orders_of_terms unit_orders "terms/*"
  PARTS orders SANITIZED_LONG TIMEOUT 600)
pcs_add_criterion_cases(unit.orders_of_terms_long unit_orders "terms_long/*"
  PARTS orders LONG TIMEOUT 600)
foreach(case four_ranks two_buckets_of_three_ranks two_buckets_of_four_ranks random_orders_of_many_ranks
             late_receives)
  pcs_add_criterion_cases(unit.orders_long.${case} unit_orders orders_long/${case}
    PARTS orders LONG TIMEOUT 800)
endforeach()
pcs_add_criterion_test(unit platforms PARTS platforms TIMEOUT 60 SOURCES platforms.c LIBS pcs_platforms)
pcs_add_criterion_test(unit aries_ways PARTS platforms TIMEOUT 60
  SOURCES aries_ways.c LIBS pcs_platforms)
pcs_add_criterion_test(unit hostfile PARTS platforms TIMEOUT 60 SOURCES hostfile.c LIBS pcs_platforms)
pcs_add_criterion_test(unit xml PARTS platforms SOURCES xml.c LIBS pcs_platforms pcs_text)
pcs_add_criterion_test(unit growing_string PARTS report SOURCES growing_string.c LIBS pcs_text)
pcs_add_criterion_test(unit yaml PARTS scenario SOURCES yaml.c ../fuzz/yaml.c LIBS pcs_text GSL::gsl)
pcs_add_criterion_test(unit quantity PARTS scenario SOURCES quantity.c LIBS pcs_scenario)
pcs_add_criterion_test(unit scenario PARTS scenario TIMEOUT 300
  SOURCES keys.c scenario.c scenario_errors.c scenario_file.c scenario_fuzz.c LIBS pcs_scenario)
pcs_add_criterion_test(unit sweep PARTS sweep SOURCES sweep.c scenario_file.c LIBS pcs_scenario)
pcs_add_criterion_test(unit trace PARTS report
  SOURCES trace.c trace_numbers.c trace_errors.c trace_text.c
  LIBS pcs_analysis)
pcs_add_criterion_test(unit timeline PARTS report SOURCES timeline.c
  LIBS pcs_analysis PkgConfig::JANSSON)
pcs_add_criterion_test(unit html PARTS report SOURCES html.c LIBS pcs_analysis)
pcs_add_criterion_test(unit summary PARTS report SOURCES summary.c trace_text.c LIBS pcs_analysis)
pcs_add_criterion_test(unit runs PARTS report SOURCES runs.c trace_text.c LIBS pcs_analysis)
pcs_add_criterion_test(unit delays PARTS workloads SOURCES delay_models.c tables.c LIBS pcs_workloads)
pcs_add_criterion_test(unit nested_delays PARTS workloads scenario TIMEOUT 120
  SOURCES nested_delays.c nested_delay_text.c scenario_file.c LIBS pcs_scenario)
pcs_add_criterion_test(unit sparse_select PARTS sparse SOURCES sparse_select.c ../helpers/sparse_ranks.c
  LIBS pcoll_sparse m)
pcs_add_criterion_test(unit layers PARTS workloads SOURCES layers.c LIBS pcs_workloads)
pcs_add_criterion_test(unit gradients PARTS workloads SOURCES gradients.c LIBS pcs_workloads)
pcs_add_criterion_test(unit analysis PARTS report SOURCES confidence.c metrics.c
  LIBS pcs_analysis)
pcs_add_criterion_test(unit answer PARTS compare SOURCES answer.c slow_ranks.c
  LIBS pcs_compare pcs_built_in)
pcs_add_criterion_test(unit train PARTS train SOURCES train.c LIBS pcs_train)
pcs_add_criterion_test(unit stop PARTS algorithms SOURCES stop.c LIBS pcoll_core)
pcs_add_criterion_test(unit sweep_plan PARTS sweep
  SOURCES sweep_plan.c scenario_file.c LIBS pcs_sweep pcs_built_in)
pcs_add_criterion_test(unit report_finding PARTS report SOURCES report_finding.c LIBS pcs_analysis)
pcs_add_criterion_test(unit axis_names PARTS report SOURCES axis_names.c LIBS pcs_analysis)
pcs_add_criterion_test(unit caveats PARTS report compare SOURCES caveats.c LIBS pcs_analysis)
pcs_add_criterion_test(unit progress PARTS run SOURCES progress.c LIBS pcs_run)
pcs_add_criterion_test(unit memory_limit PARTS run SOURCES memory_limit.c LIBS pcs_text)
