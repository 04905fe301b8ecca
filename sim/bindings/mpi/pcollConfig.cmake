# find_package(pcoll) makes the target pcoll::pcoll, and pcoll::static, which needs no shared library when
# the program runs. They are for SimGrid's SMPI if smpicc is the compiler, else for the MPI that
# find_package(MPI) finds.
include(CMakeFindDependencyMacro)
include("${CMAKE_CURRENT_LIST_DIR}/pcollMpiName.cmake")
get_filename_component(pcoll_prefix "${CMAKE_CURRENT_LIST_DIR}/../../.." ABSOLUTE)

# A project with both languages may have chosen its MPI for C++ only.
set(pcoll_language C)
if(NOT CMAKE_C_COMPILER_LOADED OR (CMAKE_CXX_COMPILER_LOADED AND NOT MPI_C_COMPILER AND
    (MPI_CXX_COMPILER OR CMAKE_CXX_COMPILER MATCHES "/s?mpi[^/]*$")))
  set(pcoll_language CXX)
endif()

set(pcoll_mpi smpi)
set(pcoll_depends m)
# CMake puts link options before libpcoll, which the wrappers call.
set(pcoll_link_options "@smpi_link_options@" "${pcoll_prefix}/lib/libpcoll-smpi-wrappers.a")
if(NOT CMAKE_${pcoll_language}_COMPILER MATCHES "smpi(cc|cxx)$")
  set(pcoll_link_options "")
  find_dependency(Threads)
  find_dependency(MPI COMPONENTS ${pcoll_language})
  list(APPEND pcoll_depends MPI::MPI_${pcoll_language} Threads::Threads)
  pcoll_mpi_name(pcoll_mpi ${pcoll_language} "${pcoll_prefix}/include" MPI::MPI_${pcoll_language})
endif()
# In C++ mpi.h may declare the removed C++ bindings, whose library MPI::MPI_C does not link.
set(pcoll_definitions "")
if(pcoll_language STREQUAL "C" AND NOT TARGET MPI::MPI_CXX)
  set(pcoll_definitions OMPI_SKIP_MPICXX)
endif()

set(pcoll_library "${pcoll_prefix}/lib/libpcoll-${pcoll_mpi}")
if(NOT EXISTS "${pcoll_library}.so")
  set(pcoll_FOUND FALSE)
  set(pcoll_NOT_FOUND_MESSAGE "it was installed without the library for ${pcoll_mpi}")
  return()
endif()
foreach(pair "pcoll SHARED so" "static STATIC a")
  string(REPLACE " " ";" pair "${pair}")
  list(GET pair 0 name)
  list(GET pair 1 type)
  list(GET pair 2 suffix)
  if(NOT TARGET pcoll::${name})
    add_library(pcoll::${name} ${type} IMPORTED)
    set_target_properties(pcoll::${name} PROPERTIES
      IMPORTED_LOCATION "${pcoll_library}.${suffix}"
      INTERFACE_INCLUDE_DIRECTORIES "${pcoll_prefix}/include"
      INTERFACE_COMPILE_DEFINITIONS "${pcoll_definitions}"
      INTERFACE_LINK_OPTIONS "${pcoll_link_options}"
      INTERFACE_LINK_LIBRARIES "${pcoll_depends}")
  endif()
endforeach()
