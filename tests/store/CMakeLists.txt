add_library(no_locks MODULE no_locks.c)
target_link_libraries(no_locks PRIVATE pcs_warnings)

foreach(name changed_data engines estimate local_tmpdir locks old_sweeps plain_smpirun
    auto_schedule sweep_options user_files)
  pcs_add_script_test(store ${name} TIMEOUT 300)
endforeach()
