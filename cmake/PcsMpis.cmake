# The MPIs that are installed, besides SimGrid's:
#   PCS_REAL_MPIS           their names, as PCOLL_MPI in pcoll.h gives them; each gets a libpcoll
#   PCS_MPIS                those of mpich and openmpi that have a launcher, for --machine mpi and tests
#   MPI::mpich ...          to link with
#   PCS_MPICC_mpich ...     the compiler wrapper
#   PCS_MPIEXEC_mpich ...   the launcher, and the flags with which it starts more ranks than there are
#                           cores, each with a helper: PCS_MPIEXEC_FLAGS_mpich ...
#   PCS_COMPILER_WRAPS_MPI  the C compiler itself links an MPI, so that no other one can be used
include("${PROJECT_SOURCE_DIR}/sim/bindings/mpi/pcollMpiName.cmake")
find_package(Threads REQUIRED)
set(PCS_REAL_MPIS "")
set(PCS_MPIS "")
set(PCS_MPIEXEC_FLAGS_mpich "")
set(PCS_MPIEXEC_FLAGS_openmpi --oversubscribe --bind-to none --mca mpi_yield_when_idle 0)
# Open MPI refuses to be started by root, as tests in containers are.
set(PCS_MPIEXEC_ENVIRONMENT OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1)

# The launcher must be beside the wrapper: that of another MPI would start unconnected processes.
macro(pcs_add_mpi mpi target wrapper)
  list(APPEND PCS_REAL_MPIS ${mpi})
  add_library(MPI::${mpi} INTERFACE IMPORTED)
  target_link_libraries(MPI::${mpi} INTERFACE ${target} Threads::Threads)
  set(PCS_MPICC_${mpi} "${wrapper}")
  cmake_path(GET PCS_MPICC_${mpi} PARENT_PATH directory)
  find_program(PCS_MPIEXEC_${mpi} NAMES mpiexec.${mpi} mpiexec PATHS "${directory}" NO_DEFAULT_PATH)
  message(STATUS "Building libpcoll-${mpi} for ${wrapper}")
  if(PCS_MPIEXEC_${mpi} AND DEFINED PCS_MPIEXEC_FLAGS_${mpi})
    list(APPEND PCS_MPIS ${mpi})
  elseif(NOT PCS_LIBRARY_ONLY)
    message(STATUS "Left out: --machine mpi for ${wrapper}, which needs MPICH's or Open MPI's mpiexec")
  endif()
endmacro()

set(named_wrapper "${MPI_C_COMPILER}")
find_package(MPI QUIET COMPONENTS C)
if(MPI_C_FOUND)
  pcoll_mpi_name(name C "${PROJECT_SOURCE_DIR}/sim/bindings/mpi" MPI::MPI_C)
  if(NOT name OR name STREQUAL "smpi")
    message(FATAL_ERROR "Cannot build libpcoll for ${MPI_C_COMPILER}. Use the mpicc of a real MPI; "
      "SimGrid is found without its wrapper.")
  endif()
  pcs_add_mpi(${name} MPI::MPI_C "${MPI_C_COMPILER}")
  if(NOT MPI_C_LIBRARIES)
    set(PCS_COMPILER_WRAPS_MPI ON)
  endif()
elseif(named_wrapper AND NOT named_wrapper STREQUAL "${PCS_UNUSABLE_MPICC}")
  list(APPEND pcs_missing "a working MPI behind MPI_C_COMPILER=${named_wrapper}")
else()
  # A wrapper that CMake found by itself must not count as the user's choice in the next run.
  set(PCS_UNUSABLE_MPICC "${MPI_C_COMPILER}" CACHE INTERNAL "")
endif()

# Debian installs MPICH and Open MPI side by side, and FindMPI finds only the default one.
if(PKG_CONFIG_FOUND AND MPI_C_COMPILER MATCHES "^(/usr)?/bin/mpicc$" AND NOT PCS_COMPILER_WRAPS_MPI)
  foreach(mpi_and_package "mpich;mpich" "openmpi;ompi-c")
    list(GET mpi_and_package 0 mpi)
    list(GET mpi_and_package 1 package)
    pkg_check_modules(PC_${mpi} QUIET IMPORTED_TARGET ${package})
    if(PC_${mpi}_FOUND AND EXISTS /usr/bin/mpicc.${mpi} AND NOT TARGET MPI::${mpi})
      pcs_add_mpi(${mpi} PkgConfig::PC_${mpi} /usr/bin/mpicc.${mpi})
    endif()
  endforeach()
endif()
list(SORT PCS_MPIS)
if(NOT PCS_REAL_MPIS)
  message(STATUS "Left out: --machine mpi and libpcoll for real MPIs, because no working mpicc was found")
endif()
