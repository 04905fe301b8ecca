# pcs_add_library_test(NAME SCRIPT MPI) - runs SCRIPT.sh with the library for that MPI.
function(pcs_add_library_test name script mpi)
  add_test(NAME library.${name} COMMAND bash "${CMAKE_CURRENT_SOURCE_DIR}/${script}.sh" ${mpi})
  set(launcher ${PCS_MPIEXEC_${mpi}} ${PCS_MPIEXEC_FLAGS_${mpi}})
  string(REPLACE ";" " " launcher "${launcher}")
  set(work "${CMAKE_CURRENT_BINARY_DIR}/${name}")
  file(MAKE_DIRECTORY "${work}")
  set_tests_properties(library.${name} PROPERTIES LABELS library TIMEOUT 300 WORKING_DIRECTORY "${work}"
    PROCESSORS 2 RESOURCE_LOCK cores
    ENVIRONMENT "PCS_BUILD=${PROJECT_BINARY_DIR};PCS_SOURCE=${PROJECT_SOURCE_DIR};PCS_SMPIRUN=${SMPI_SMPIRUN};\
PCS_LAUNCHER=${launcher};PCS_MPICC=${PCS_MPICC_${mpi}};${PCS_MPIEXEC_ENVIRONMENT}")
endfunction()

# pcs_add_library_program(SOURCE MPI) - a program that uses the shared library as a user's does.
add_custom_target(library_programs)
function(pcs_add_library_program source mpi)
  cmake_path(GET source STEM stem)
  set(target library_${stem}-${mpi})
  if(mpi STREQUAL "smpi")
    smpi_add_program(${target} ${source})
    set_target_properties(${target} PROPERTIES C_VISIBILITY_PRESET default)
    target_compile_options(${target} PRIVATE -include smpi/smpi_helpers.h)
  else()
    add_executable(${target} ${source})
    target_link_libraries(${target} PRIVATE MPI::${mpi} pcs_warnings)
  endif()
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}/sim/library")
  target_link_libraries(${target} PRIVATE pcoll-${mpi} pcs_sanitizer)
  add_dependencies(library_programs ${target})
endfunction()

foreach(mpi smpi ${PCS_MPIS})
  foreach(source cases.c old_binary.c sequences.c)
    pcs_add_library_program(${source} ${mpi})
  endforeach()
  pcs_add_library_test(${mpi} installed ${mpi})
  pcs_add_library_test(programs_${mpi} programs ${mpi})
endforeach()
