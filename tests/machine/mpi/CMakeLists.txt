# One program for every MPI: SimGrid's, and those that are installed.
set(libraries pcoll_net pcs_workloads pcs_warnings pcs_sanitizer)
smpi_add_program(rounds-smpi rounds.c)
target_link_libraries(rounds-smpi PRIVATE pcs_machine_smpi ${libraries})
pcs_add_script_test(rounds_smpi.sh PARTS machine)

pcs_add_script_test(same_ranks.sh:simulated PARTS machine ENVIRONMENT PCS_MPIS=)
pcs_add_script_test(same_ranks.sh PARTS mpi REAL TIMEOUT 600)
pcs_add_script_test(command.sh PARTS mpi REAL TIMEOUT 600)

# The thread sanitizer sees what MPI copies and locks, but not the atomic operations that make it safe: what
# is done inside MPI does not count. UCX, below MPICH, replaces functions that the sanitizer replaces, too.
set(sanitizer TSAN_OPTIONS=ignore_noninstrumented_modules=1
  UCX_MEM_EVENTS=no UCX_MEM_MMAP_HOOK_MODE=none UCX_MEM_MALLOC_HOOKS=no)

# They take more cores than a test usually has: one at a time.
function(pcs_add_mpi_test mpi program ranks)
  pcs_add_test(${program}.c:${mpi}_${ranks} PARTS mpi REAL ${ARGN} TIMEOUT 200
    COMMAND ${PCS_MPIEXEC_${mpi}} ${PCS_MPIEXEC_FLAGS_${mpi}} -n ${ranks}
      $<TARGET_FILE:${program}-${mpi}>
    ENVIRONMENT ${PCS_MPIEXEC_ENVIRONMENT} ${sanitizer} PROPERTIES PROCESSORS 2 RESOURCE_LOCK cores)
endfunction()

add_custom_target(real_mpi_tests)
foreach(mpi IN LISTS PCS_MPIS)
  foreach(program rounds costs pacing)
    add_executable(${program}-${mpi} ${program}.c)
    target_link_libraries(${program}-${mpi} PRIVATE pcs_machine_${mpi} ${libraries})
    add_dependencies(real_mpi_tests ${program}-${mpi})
  endforeach()
  foreach(ranks 1 2 8)
    pcs_add_mpi_test(${mpi} rounds ${ranks})
  endforeach()
  pcs_add_mpi_test(${mpi} rounds 5 INTEGRATION)
  pcs_add_mpi_test(${mpi} costs 2)
  target_link_options(pacing-${mpi} PRIVATE
    LINKER:--wrap=clock_gettime,--wrap=clock_nanosleep,--wrap=pthread_cond_timedwait)
  pcs_add_mpi_test(${mpi} pacing 1 INTEGRATION)
endforeach()

pcs_add_criterion_test(mail.c PARTS machine SANITIZED TIMEOUT 60
  HELPERS smpi_world.c LIBS pcs_machine_smpi pcoll_net pcs_platforms)
pcs_add_script_test(thread_contexts.sh PARTS machine SANITIZED)
pcs_add_script_test(free_calls.sh PARTS machine docs SANITIZED)

smpi_add_program(allreduce_sums allreduce_sums.c)
target_link_libraries(allreduce_sums PRIVATE pcs_warnings)
pcs_add_script_test(smpi.sh PARTS machine)
pcs_add_script_test(mpi_baseline.sh PARTS machine QUICK TIMEOUT 300)
pcs_add_python_test(phantom_vector.py PARTS machine run)
pcs_add_script_test(smpi_schedules.sh PARTS machine TIMEOUT 300)
pcs_add_script_test(smpi_schedules_long.sh PARTS machine LONG TIMEOUT 900)
pcs_add_python_test(many_ranks.py PARTS machine TIMEOUT 300 CASES Quick)
pcs_add_python_test(many_ranks.py:long PARTS machine LONG TIMEOUT 900 CASES Long)
