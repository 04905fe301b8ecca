# These lead a program's own sums to wrappers_smpi.c. SMPI declares its functions as weak, so only
# --undefined makes the linker take that file from its archive.
string(JOIN "," smpi_link_options -Wl --undefined=__wrap_MPI_Allreduce --wrap=MPI_Allreduce
  --wrap=MPI_Reduce --wrap=MPI_Reduce_scatter --wrap=MPI_Reduce_scatter_block)

# The library for programs, once for each MPI: libpcoll-mpich.so, .a and so on. Nothing but the functions of
# pcoll.h can be seen from outside.
#   wrapper  the compiler of that MPI's programs
function(pcs_add_pcoll mpi target wrapper)
  set(name pcoll-${mpi})
  set(job job_posix.c)
  if(mpi STREQUAL smpi)
    set(job job_smpi.c reductions_smpi.c)
    set(link_options " ${smpi_link_options} -lpcoll-smpi-wrappers")
  endif()
  set(borrowed base/text/quantity.c base/text/smpi_line.c base/text/utf8.c kinds/rules/rule.c
    kinds/rules/spelling.c)
  list(TRANSFORM borrowed PREPEND "${PROJECT_SOURCE_DIR}/sim/")
  add_library(${name}-calls OBJECT calls.c close.c errors.c pcoll.c registry.c rule_text.c rules.c
    delays/delays.c delays/table.c
    record/directory.c record/files.c record/manifest.c record/recording.c record/rows.c
    record/launch.c record/sha256.c record/summary.c ${job} ${borrowed})
  target_include_directories(${name}-calls PRIVATE "${PROJECT_SOURCE_DIR}")
  target_link_libraries(${name}-calls PRIVATE ${target} pcs_warnings pcs_sanitizer)
  set(objects $<TARGET_OBJECTS:${name}-calls> $<TARGET_OBJECTS:pcs_machine_${mpi}>
    $<TARGET_OBJECTS:pcoll_net> $<TARGET_OBJECTS:pcoll_core> $<TARGET_OBJECTS:pcs_kinds>)

  add_library(${name} SHARED ${objects})
  set_target_properties(${name} PROPERTIES VERSION ${PROJECT_VERSION} SOVERSION ${PCS_ABI})
  target_link_libraries(${name} PRIVATE ${target} pcs_sanitizer m)
  # MPI_Finalize() calls into the library, so dlclose() must not unload it.
  target_link_options(${name} PRIVATE -Wl,-z,nodelete)

  # One object in which hidden names are local.
  set(whole "${CMAKE_CURRENT_BINARY_DIR}/${name}.o")
  add_custom_command(OUTPUT "${whole}"
    COMMAND ${CMAKE_LINKER} -r -o "${whole}" ${objects}
    COMMAND ${CMAKE_OBJCOPY} --localize-hidden "${whole}"
    DEPENDS ${objects} COMMAND_EXPAND_LISTS VERBATIM)
  add_library(${name}-static STATIC "${whole}")
  set_target_properties(${name}-static PROPERTIES LINKER_LANGUAGE C OUTPUT_NAME ${name})
  foreach(library ${name} ${name}-static)
    add_dependencies(${library} ${name}-calls pcs_machine_${mpi} pcoll_net pcoll_core pcs_kinds)
  endforeach()

  configure_file(pcoll.pc.in ${name}.pc @ONLY)
  install(TARGETS ${name} ${name}-static DESTINATION lib COMPONENT pcoll)
  install(FILES "${CMAKE_CURRENT_BINARY_DIR}/${name}.pc" DESTINATION lib/pkgconfig COMPONENT pcoll)
endfunction()

if(SMPI_FOUND)
  pcs_add_pcoll(smpi SMPI::SMPI smpicc)
  add_library(pcoll-smpi-wrappers STATIC wrappers_smpi.c)
  target_include_directories(pcoll-smpi-wrappers PRIVATE "${PROJECT_SOURCE_DIR}")
  target_link_libraries(pcoll-smpi-wrappers PRIVATE pcoll-smpi SMPI::SMPI pcs_warnings)
  target_link_options(pcoll-smpi-wrappers INTERFACE ${smpi_link_options})
  install(TARGETS pcoll-smpi-wrappers DESTINATION lib COMPONENT pcoll)
endif()
foreach(mpi IN LISTS PCS_REAL_MPIS)
  pcs_add_pcoll(${mpi} MPI::${mpi} mpicc)
endforeach()

include(CMakePackageConfigHelpers)
write_basic_package_version_file(pcollConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
set(manual "${CMAKE_CURRENT_BINARY_DIR}/pcoll.3")
add_custom_command(OUTPUT "${manual}"
  COMMAND awk -v version=${PROJECT_VERSION} -f "${CMAKE_CURRENT_SOURCE_DIR}/manual.awk"
    "${CMAKE_CURRENT_SOURCE_DIR}/pcoll.h" > "${manual}"
  DEPENDS manual.awk pcoll.h VERBATIM COMMENT "Writing pcoll(3)")
add_custom_target(pcoll-manual ALL DEPENDS "${manual}")
install(FILES pcoll.h DESTINATION include COMPONENT pcoll)
install(FILES "${manual}" DESTINATION share/man/man3 COMPONENT pcoll)
configure_file(pcollConfig.cmake pcollConfig.cmake @ONLY)
install(FILES "${CMAKE_CURRENT_BINARY_DIR}/pcollConfig.cmake" pcollMpiName.cmake
  "${CMAKE_CURRENT_BINARY_DIR}/pcollConfigVersion.cmake"
  DESTINATION lib/cmake/pcoll COMPONENT pcoll)
