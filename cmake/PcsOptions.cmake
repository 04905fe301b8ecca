# All options of the build, each with a sentence, and the two targets that carry
# their flags: pcs_warnings and pcs_sanitizer. Every target of ours links both.
set(PCS_BUILD_TESTING AUTO CACHE STRING "Build the tests: ON, OFF, or AUTO if their dependencies are found")
option(PCS_LIBRARY_ONLY "Build only libpcoll, which needs an MPI and the Random123 headers" OFF)
option(PCS_WERROR "Treat compiler warnings as errors" OFF)
set(PCS_SANITIZER "" CACHE STRING "Sanitizers to build with, separated by commas: address, undefined, thread")

add_library(pcs_warnings INTERFACE)
target_compile_options(pcs_warnings INTERFACE
  -Wall -Wextra -Wshadow -Wconversion -Wvla -Wundef -Wformat=2 -Wpointer-arith -Wcast-qual
  $<$<COMPILE_LANGUAGE:C>:-Wstrict-prototypes> $<$<COMPILE_LANGUAGE:C>:-Wmissing-prototypes>
  $<$<BOOL:${PCS_WERROR}>:-Werror>)

add_library(pcs_sanitizer INTERFACE)
if(PCS_SANITIZER)
  target_compile_options(pcs_sanitizer INTERFACE
    -fsanitize=${PCS_SANITIZER} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  target_link_options(pcs_sanitizer INTERFACE -fsanitize=${PCS_SANITIZER})
  # The sanitizers' libraries must be the compiler's own, which need not be the system's.
  if(CMAKE_C_COMPILER_ID STREQUAL "GNU")
    pcs_ask_compiler(C -print-file-name=libubsan.so)
    file(REAL_PATH "${answer}" runtime)
    cmake_path(GET runtime PARENT_PATH runtime)
    list(APPEND CMAKE_BUILD_RPATH "${runtime}")
  endif()
endif()

# pcs_add_library(NAME SOURCES... ) - a static library of ours, with warnings and sanitizer;
# its headers are reached from the tree's root: #include "sim/pcoll/core/core.h".
function(pcs_add_library name)
  add_library(${name} STATIC ${ARGN})
  target_include_directories(${name} PUBLIC "${PROJECT_SOURCE_DIR}")
  target_link_libraries(${name} PRIVATE pcs_warnings pcs_sanitizer)
endfunction()

# pcs_add_subdirectories() - adds every subdirectory of the current one that has a CMakeLists.txt.
function(pcs_add_subdirectories)
  file(GLOB lists CONFIGURE_DEPENDS */CMakeLists.txt)
  foreach(list IN LISTS lists)
    cmake_path(GET list PARENT_PATH directory)
    add_subdirectory("${directory}")
  endforeach()
endfunction()
