# pcoll_mpi_name(VARIABLE LANGUAGE INCLUDE_DIRECTORY MPI_TARGET) - sets VARIABLE to PCOLL_MPI of
# pcoll.h, or to "" if the header does not compile. Asking the compiler also works when it is an MPI
# wrapper itself, for which CMake knows no include directory, and when cross-compiling.
function(pcoll_mpi_name variable language include_directory target)
  string(TOLOWER ${language} suffix)
  set(directory "${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/pcoll")
  file(WRITE "${directory}/name.${suffix}"
    "#include \"${include_directory}/pcoll.h\"\nchar pcoll_name[] = \"PCOLL_MPI=\" PCOLL_MPI;\n")
  set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)
  # Link-time optimization would compress the string.
  string(REGEX REPLACE "-flto[^ ]*" "" CMAKE_${language}_FLAGS "${CMAKE_${language}_FLAGS}")
  try_compile(PCOLL_HEADER_COMPILES "${directory}" "${directory}/name.${suffix}"
    LINK_LIBRARIES ${target} COPY_FILE "${directory}/name.a")
  set(name "")
  if(PCOLL_HEADER_COMPILES)
    file(STRINGS "${directory}/name.a" line REGEX "PCOLL_MPI=[a-z]+" LIMIT_COUNT 1)
    string(REGEX REPLACE ".*PCOLL_MPI=([a-z]+).*" "\\1" name "${line}")
  endif()
  set(${variable} "${name}" PARENT_SCOPE)
endfunction()
