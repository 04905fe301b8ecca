# These tests run on several hosts made of network namespaces (bed.sh). They are skipped, with a
# message, where the kernel does not allow that.
if(PCS_SANITIZER)
  return()
endif()

add_test(NAME hosts.pytorch COMMAND "${PCS_PYTHON}" -B "${CMAKE_CURRENT_SOURCE_DIR}/test_pytorch.py")
set_tests_properties(hosts.pytorch PROPERTIES SKIP_RETURN_CODE 77
  ENVIRONMENT "PYTHONPATH=${PROJECT_BINARY_DIR}/python;OMP_NUM_THREADS=1")
pcs_declare_test(hosts.pytorch PARTS torch REAL TIMEOUT 600)

if("openmpi" IN_LIST PCS_MPIS)
  add_executable(hosts_example "${PROJECT_SOURCE_DIR}/examples/eager_sgd.c")
  target_include_directories(hosts_example PRIVATE "${PROJECT_SOURCE_DIR}/sim/bindings/mpi")
  target_link_libraries(hosts_example PRIVATE pcoll-openmpi MPI::openmpi)
  pcs_add_bash_test(hosts.library "${CMAKE_CURRENT_SOURCE_DIR}/library.sh")
  set_tests_properties(hosts.library PROPERTIES SKIP_RETURN_CODE 77 PROCESSORS 2 RESOURCE_LOCK cores
    ENVIRONMENT "PCS_MPIEXEC=${PCS_MPIEXEC_openmpi};PCS_EXAMPLE=$<TARGET_FILE:hosts_example>")
  pcs_declare_test(hosts.library PARTS library REAL TIMEOUT 300)
endif()
