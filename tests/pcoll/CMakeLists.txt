pcs_add_criterion_test(solo_majority.c PARTS algorithms SANITIZED
  HELPERS run.c LIBS pcs_simulate pcs_built_in)
pcs_add_criterion_test(draws.c PARTS algorithms SANITIZED LIBS pcoll_core pcs_workloads)
pcs_add_criterion_test(orders.c PARTS orders SANITIZED_LONG
  QUICK --filter
  "orders/@(one|two|three|stale|pauses|late)*"
  TIMEOUT 600 CASES "orders/*"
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
pcs_add_criterion_test(stop.c PARTS algorithms SANITIZED LIBS pcoll_core)

pcs_add_ranks_test(allreduce.c PARTS algorithms machine SANITIZED TIMEOUT 300 CASES "allreduce/*"
  LIBS pcoll_net)
pcs_add_ranks_test(allreduce.c:smpi PARTS algorithms machine UBSAN_LONG INTEGRATION TIMEOUT 300
  CASES "allreduce/*" LIBS pcoll_net)
pcs_add_criterion_cases(allreduce.c:long PARTS algorithms machine LONG SANITIZED_LONG TIMEOUT 600
  CASES "allreduce_long/*")
pcs_add_criterion_cases(allreduce.c:smpi_long PARTS algorithms machine LONG UBSAN_LONG TIMEOUT 600
  CASES "allreduce_long/*" OF allreduce.c:smpi)
set(short_form_of_conservation QUICK --filter "conservation/*_accumulates")
foreach(area conservation pauses)
  set(options PARTS algorithms machine TIMEOUT 300)
  pcs_add_ranks_test(${area}.c ${options} SANITIZED_LONG ${short_form_of_${area}}
    LIBS pcoll_net pcs_workloads)
  pcs_add_ranks_test(${area}.c:smpi ${options} LONG UBSAN_LONG LIBS pcoll_net pcs_workloads)
  pcs_add_criterion_cases(${area}.c:grace_on_smpi ${options} LONG SANITIZED_LONG
    CASES "${area}/grace*" OF ${area}.c:smpi)
endforeach()
pcs_add_ranks_test(buckets.c PARTS algorithms machine SANITIZED LIBS pcs_run)
pcs_add_ranks_test(buckets.c:smpi PARTS algorithms machine LONG UBSAN_LONG LIBS pcs_run)
pcs_add_ranks_test(timers.c PARTS algorithms SANITIZED LIBS pcoll_net)
