# Checks the compilers, and asks them for what CMake does not know.

# pcs_ask_compiler(LANGUAGE ARGUMENT...) sets `answer` to the compiler's output, and `has_failed`.
function(pcs_ask_compiler language)
  separate_arguments(arguments UNIX_COMMAND "${CMAKE_${language}_COMPILER_ARG1}")
  execute_process(COMMAND "${CMAKE_${language}_COMPILER}" ${arguments} ${ARGN}
    RESULT_VARIABLE has_failed OUTPUT_VARIABLE answer OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  return(PROPAGATE answer has_failed)
endfunction()

# pcs_require_compiler(LANGUAGE) stops the configuration if that language's compiler is too old.
function(pcs_require_compiler language)
  pcs_ask_compiler(${language} -E -x c "${PROJECT_SOURCE_DIR}/cmake/required_compiler.h")
  if(has_failed)
    set(compiler CMAKE_${language}_COMPILER)
    message(FATAL_ERROR "pcollsim needs GCC 16 or newer, or Clang 22 or newer, but "
      "${${compiler}}${${compiler}_ARG1} is ${${compiler}_ID} ${${compiler}_VERSION}.\n"
      "Name other compilers in CC and CXX, and run cmake with --fresh. "
      "docs/start/installing.md says how to get them.")
  endif()
endfunction()

pcs_require_compiler(C)
# A launcher such as ccache looks for its compiler in PATH, which can change after the configuration.
add_compile_options("-include${PROJECT_SOURCE_DIR}/cmake/required_compiler.h")

# If the compiler's path has a blank, CMake cannot parse its link command, and would not search
# directories such as /usr/lib/x86_64-linux-gnu.
if(NOT CMAKE_C_IMPLICIT_LINK_DIRECTORIES)
  pcs_ask_compiler(C -print-multiarch)
  set(CMAKE_LIBRARY_ARCHITECTURE "${answer}")
endif()
