# Schedule tables: their checker, and the commands that use them.
pcs_add_criterion_test(machine schedule_tables PARTS algorithms SANITIZED_LONG TIMEOUT 300
  SOURCES built_in.c mutants.c scratch.c swing.c ../helpers/ranks.c ../helpers/shown.c
  LIBS pcs_schedule_file pcoll_net pcs_built_in GSL::gsl)

list(JOIN PCS_MPIS " " mpis)
foreach(name algorithms files swing uses real_mpi)
  set(options PARTS algorithms scenario)
  if(name STREQUAL real_mpi)
    set(options PARTS mpi REAL)
  elseif(name STREQUAL uses)
    list(APPEND options LONG)
  endif()
  pcs_add_python_test(schedules.${name} ${name}.py ${options} SANITIZED_LONG TIMEOUT 300)
  set_property(TEST schedules.${name} PROPERTY SKIP_RETURN_CODE 77)
  set_property(TEST schedules.${name} APPEND PROPERTY ENVIRONMENT
    "PCS_MPIS=${mpis}" "PCS_SMPIRUN=${SMPI_SMPIRUN}")
endforeach()
