# These tests run on several hosts made of network namespaces (bed.sh). They are skipped, with a
# message, where the kernel does not allow that.
if(PCS_SANITIZER)
  return()
endif()

pcs_add_python_test(test_pytorch.py PARTS torch REAL TIMEOUT 600
  ENVIRONMENT "PYTHONPATH=${PROJECT_BINARY_DIR}/python" OMP_NUM_THREADS=1)

if("openmpi" IN_LIST PCS_MPIS)
  add_executable(hosts_example "${PROJECT_SOURCE_DIR}/examples/eager_sgd.c")
  target_include_directories(hosts_example PRIVATE "${PROJECT_SOURCE_DIR}/sim/bindings/mpi")
  target_link_libraries(hosts_example PRIVATE pcoll-openmpi MPI::openmpi)
  pcs_add_script_test(library.sh PARTS library REAL TIMEOUT 300
    ENVIRONMENT "PCS_MPIEXEC=${PCS_MPIEXEC_openmpi}" "PCS_EXAMPLE=$<TARGET_FILE:hosts_example>"
    PROPERTIES PROCESSORS 2 RESOURCE_LOCK cores)
endif()
