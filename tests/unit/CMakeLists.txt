pcs_add_criterion_test(stream.c PARTS workloads SANITIZED LIBS pcs_workloads)
pcs_add_criterion_test(workloads.c PARTS workloads SANITIZED
  SOURCES distributions.c LIBS pcs_workloads)
pcs_add_criterion_test(draws.c PARTS algorithms SANITIZED LIBS pcoll_core pcs_workloads)
pcs_add_criterion_test(schedule.c PARTS algorithms SANITIZED LIBS pcoll_core)
pcs_add_criterion_test(orders.c PARTS orders SANITIZED_LONG TIMEOUT 600 CASES "orders/*"
  SOURCES orders_of_tokens.c orders_of_terms.c orders_of_receives.c explore.c
  HELPERS memory.c memory_pauses.c memory_ranks.c memory_tables.c
  LIBS pcoll_core GSL::gsl PkgConfig::XXHASH)
pcs_add_criterion_cases(orders.c:wide PARTS orders LONG SANITIZED_LONG TIMEOUT 600
  CASES "orders_wide/*")
pcs_add_criterion_cases(orders_of_terms.c PARTS orders SANITIZED_LONG TIMEOUT 600
  CASES "terms/*" OF orders.c)
pcs_add_criterion_cases(orders_of_terms.c:long PARTS orders LONG TIMEOUT 600
  CASES "terms_long/*" OF orders.c)
foreach(case four_ranks two_buckets_of_three_ranks two_buckets_of_four_ranks
             random_orders_of_many_ranks late_receives)
  pcs_add_criterion_cases(orders.c:${case} PARTS orders LONG TIMEOUT 800 CASES orders_long/${case})
endforeach()
pcs_add_criterion_test(platforms.c PARTS platforms SANITIZED TIMEOUT 60 LIBS pcs_platforms)
pcs_add_criterion_test(aries_ways.c PARTS platforms SANITIZED TIMEOUT 60 LIBS pcs_platforms)
pcs_add_criterion_test(hostfile.c PARTS platforms SANITIZED TIMEOUT 60 LIBS pcs_platforms)
pcs_add_criterion_test(xml.c PARTS platforms SANITIZED LIBS pcs_platforms pcs_text)
pcs_add_criterion_test(growing_string.c PARTS report SANITIZED LIBS pcs_text)
pcs_add_criterion_test(yaml.c PARTS scenario SANITIZED
  SOURCES ../fuzz/yaml.c LIBS pcs_text GSL::gsl)
pcs_add_criterion_test(quantity.c PARTS scenario SANITIZED LIBS pcs_scenario)
pcs_add_criterion_test(scenario.c PARTS scenario SANITIZED TIMEOUT 300
  SOURCES keys.c scenario_errors.c scenario_file.c scenario_fuzz.c LIBS pcs_scenario)
pcs_add_criterion_test(sweep.c PARTS sweep SANITIZED SOURCES scenario_file.c LIBS pcs_scenario)
pcs_add_criterion_test(trace.c PARTS report SANITIZED
  SOURCES trace_numbers.c trace_errors.c trace_text.c LIBS pcs_analysis)
pcs_add_criterion_test(timeline.c PARTS report SANITIZED LIBS pcs_analysis PkgConfig::JANSSON)
pcs_add_criterion_test(html.c PARTS report SANITIZED LIBS pcs_analysis)
pcs_add_criterion_test(summary.c PARTS report SANITIZED SOURCES trace_text.c LIBS pcs_analysis)
pcs_add_criterion_test(runs.c PARTS report SANITIZED SOURCES trace_text.c LIBS pcs_analysis)
pcs_add_criterion_test(delay_models.c PARTS workloads SANITIZED SOURCES tables.c LIBS pcs_workloads)
pcs_add_criterion_test(nested_delays.c PARTS workloads scenario SANITIZED TIMEOUT 120
  SOURCES nested_delay_text.c scenario_file.c LIBS pcs_scenario)
pcs_add_criterion_test(sparse_select.c PARTS sparse SANITIZED
  HELPERS sparse_ranks.c LIBS pcoll_sparse m)
pcs_add_criterion_test(layers.c PARTS workloads SANITIZED LIBS pcs_workloads)
pcs_add_criterion_test(gradients.c PARTS workloads SANITIZED LIBS pcs_workloads)
pcs_add_criterion_test(confidence.c PARTS report SANITIZED SOURCES metrics.c LIBS pcs_analysis)
pcs_add_criterion_test(answer.c PARTS compare SANITIZED
  SOURCES slow_ranks.c LIBS pcs_compare pcs_built_in)
pcs_add_criterion_test(train.c PARTS train SANITIZED LIBS pcs_train)
pcs_add_criterion_test(stop.c PARTS algorithms SANITIZED LIBS pcoll_core)
pcs_add_criterion_test(sweep_plan.c PARTS sweep SANITIZED
  SOURCES scenario_file.c LIBS pcs_sweep pcs_built_in)
pcs_add_criterion_test(report_finding.c PARTS report SANITIZED LIBS pcs_analysis)
pcs_add_criterion_test(axis_names.c PARTS report SANITIZED LIBS pcs_analysis)
pcs_add_criterion_test(caveats.c PARTS report compare SANITIZED LIBS pcs_analysis)
pcs_add_criterion_test(progress.c PARTS run SANITIZED LIBS pcs_run)
pcs_add_criterion_test(memory_limit.c PARTS run SANITIZED LIBS pcs_text)
