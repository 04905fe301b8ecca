add_library(no_locks MODULE no_locks.c)
target_link_libraries(no_locks PRIVATE pcs_warnings)
add_library(failing_malloc MODULE failing_malloc.c)
target_link_libraries(failing_malloc PRIVATE pcs_warnings)
# The tests of failed allocations take twice as long with the backtrace() of glibc. The header of
# libunwind is not used, because its Debian package conflicts with that of LLVM's unwinder.
find_library(PCS_LIBUNWIND libunwind.so.8)
if(PCS_LIBUNWIND)
  target_compile_definitions(failing_malloc PRIVATE backtrace=unw_backtrace)
  target_link_libraries(failing_malloc PRIVATE "${PCS_LIBUNWIND}")
endif()

pcs_add_script_test(store auto_schedule PARTS store sweep TIMEOUT 300)
pcs_add_script_test(store changed_data PARTS store sweep TIMEOUT 300)
pcs_add_script_test(store engines PARTS store sweep TIMEOUT 300)
pcs_add_script_test(store estimate PARTS store run TIMEOUT 300)
pcs_add_script_test(store extreme_times PARTS store report rounds)
pcs_add_script_test(store local_tmpdir PARTS mpi REAL SANITIZED TIMEOUT 300)
pcs_add_script_test(store locks PARTS store run sweep TIMEOUT 300)
pcs_add_script_test(store lost_keys PARTS store compare run scenario sweep)
pcs_add_script_test(store memory PARTS store run sweep)
pcs_add_script_test(store memory_model PARTS store run sweep LONG TIMEOUT 300)
pcs_add_script_test(store moved PARTS store report run sweep)
pcs_add_script_test(store old_sweeps PARTS store report sweep TIMEOUT 300)
pcs_add_script_test(store paths PARTS store report compare run sweep TIMEOUT 300)
pcs_add_script_test(store plain_smpirun PARTS store run TIMEOUT 300)
pcs_add_script_test(store simgrid_options PARTS store report run sweep TIMEOUT 300)
pcs_add_script_test(store spreadsheet PARTS store report sweep)
pcs_add_script_test(store sweep_options PARTS store sweep TIMEOUT 300)
pcs_add_script_test(store user_files PARTS store run sweep TIMEOUT 300)

# A sanitizer has an allocator of its own.
if(NOT PCS_SANITIZER)
  set(check python3 -B "${CMAKE_CURRENT_SOURCE_DIR}/failed_allocations.py")
  add_test(NAME store.failed_allocations COMMAND ${check} late_timer blocking model_notes sweep_page)
  pcs_declare_test(store.failed_allocations PARTS store compare import report workloads)
  add_test(NAME store.failed_allocations_long COMMAND ${check})
  pcs_declare_test(store.failed_allocations_long PARTS store compare import report run sweep workloads
    LONG TIMEOUT 600)
endif()

pcs_add_criterion_test(store properties PARTS store scenario run report machine SANITIZED_LONG CASES "hundreds/*"
  SOURCES properties.c random_scenario.c ../machine/facts.c ../unit/scenario_file.c
  LIBS pcs_simulate pcs_built_in)
add_dependencies(store_properties pcollsim-rank)
pcs_add_criterion_cases(store.properties_long store_properties "thousands/*"
  PARTS store scenario run report machine LONG TIMEOUT 1800)
