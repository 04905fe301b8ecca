pcs_add_ranks_test(mail.c PARTS machine SANITIZED)
pcs_add_ranks_test(bisection.c PARTS platforms SANITIZED)
# What ranks have allocated is lost in a run that ends before its time.
pcs_add_ranks_test(deadlock.c PARTS machine SANITIZED ENVIRONMENT LSAN_OPTIONS=detect_leaks=0
  LIBS pcoll_net)
pcs_add_ranks_test(allreduce.c PARTS algorithms machine SANITIZED TIMEOUT 300 CASES "allreduce/*"
  LIBS pcoll_net)
pcs_add_ranks_test(allreduce.c:smpi PARTS algorithms machine UBSAN_LONG TIMEOUT 300
  CASES "allreduce/*" LIBS pcoll_net)
pcs_add_criterion_cases(allreduce.c:long PARTS algorithms machine LONG SANITIZED_LONG TIMEOUT 600
  CASES "allreduce_long/*")
pcs_add_criterion_cases(allreduce.c:smpi_long PARTS algorithms machine LONG UBSAN_LONG TIMEOUT 600
  CASES "allreduce_long/*" OF allreduce.c:smpi)
foreach(area conservation pauses)
  set(options PARTS algorithms machine TIMEOUT 300)
  pcs_add_ranks_test(${area}.c ${options} SANITIZED_LONG LIBS pcoll_net pcs_workloads)
  pcs_add_ranks_test(${area}.c:smpi ${options} LONG UBSAN_LONG LIBS pcoll_net pcs_workloads)
  pcs_add_criterion_cases(${area}.c:grace_on_smpi ${options} LONG SANITIZED_LONG
    CASES "${area}/grace*" OF ${area}.c:smpi)
endforeach()
pcs_add_ranks_test(buckets.c PARTS algorithms machine SANITIZED LIBS pcs_run)
pcs_add_ranks_test(buckets.c:smpi PARTS algorithms machine LONG UBSAN_LONG LIBS pcs_run)
pcs_add_criterion_test(simulate.c PARTS machine SANITIZED LIBS pcs_simulate pcs_built_in)
add_executable(machine_at_once at_once.c)
target_compile_definitions(machine_at_once PRIVATE PCS_BINARY_DIR="${PROJECT_BINARY_DIR}")
target_link_libraries(machine_at_once PRIVATE pcs_simulate pcs_built_in pcs_warnings pcs_sanitizer)
pcs_add_test(at_once.c PARTS machine SANITIZED COMMAND machine_at_once)
pcs_add_ranks_test(sparse.c PARTS sparse SANITIZED_LONG HELPERS sparse_ranks.c LIBS pcoll_sparse)
pcs_add_ranks_test(sparse_partial.c PARTS sparse SANITIZED_LONG
  HELPERS sparse_ranks.c LIBS pcoll_sparse)
pcs_add_ranks_test(sparse_indices.c PARTS sparse LONG SANITIZED_LONG
  HELPERS sparse_ranks.c LIBS pcoll_sparse)
pcs_add_ranks_test(sparse_volume.c PARTS sparse LONG SANITIZED_LONG
  HELPERS sparse_ranks.c LIBS pcoll_sparse)
pcs_add_criterion_test(agreement.c PARTS machine SANITIZED_LONG TIMEOUT 300 CASES agreement/chosen
  SOURCES facts.c LIBS pcs_simulate pcs_built_in)
pcs_add_criterion_cases(agreement.c:long PARTS machine LONG SANITIZED_LONG TIMEOUT 300
  CASES "agreement/!(chosen)")
pcs_add_criterion_test(gpus.c PARTS platforms SANITIZED_LONG LIBS pcs_simulate pcs_built_in)
pcs_add_criterion_test(sharing.c PARTS machine SANITIZED_LONG LIBS pcs_built_in GSL::gsl)
pcs_add_criterion_test(sharing.c:long PARTS machine LONG TIMEOUT 900 LIBS pcs_built_in GSL::gsl)
target_compile_definitions(machine_sharing_long PRIVATE NETWORKS=3000)
pcs_add_criterion_test(node_limit.c PARTS platforms SANITIZED LIBS pcs_simulate pcs_built_in)
pcs_add_criterion_test(bursts.c PARTS machine SANITIZED LIBS pcs_scenario pcs_built_in)
