# The manual names programs in these build directories.
set(build_of_bindings/mpi library)
set(build_of_run/rounds rounds)

file(GLOB_RECURSE lists CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" */CMakeLists.txt)
foreach(list IN LISTS lists)
  cmake_path(GET list PARENT_PATH directory)
  add_subdirectory(${directory} ${build_of_${directory}})
endforeach()
