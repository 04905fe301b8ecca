# Functions that declare tests. Each takes FILE or FILE:VARIANT first, relative to the current
# directory. The test is named by that path from tests/, as in "kinds/quorum.sh" or
# "machine/agreement.c:long". Its labels are the parts of the product that it covers, and its tier.

# smpirun of SimGrid 3.32 exits with 0 after a deadlock and after MPI_Abort, and a LeakSanitizer
# report does not fail a Criterion test: these words in the output fail the test instead.
set(PCS_SMPI_RE "Deadlock detected;MPI_Abort was called;without calling MPI_Finalize;\
did not call MPI_Finalize")
set(PCS_SANITIZER_RE "Sanitizer;runtime error:")

# Timeouts only guard against hangs, so they leave room for slow machines and sanitizers.
set(PCS_TIMEOUT_FACTOR 3)

set(PCS_HELPERS "${PROJECT_SOURCE_DIR}/tests/helpers")

# tests/parts.txt lists the parts, one at the start of each line.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS tests/parts.txt)
file(STRINGS tests/parts.txt PCS_PARTS REGEX "^[a-z]")
list(TRANSFORM PCS_PARTS REPLACE " .*" "")

# Debian installs its Python packages for /usr/bin/python3, which need not be the first one in PATH.
find_program(PCS_PYTHON python3 HINTS /usr/bin DOC "The Python that runs the tests")

# The Criterion programs of the tests that have UBSAN_LONG.
add_custom_target(ubsan_tests)

# pcs_parse_test(TEST) sets the test's `name`, the full path of its `file`, and the `target` of its
# program.
function(pcs_parse_test test)
  string(REGEX REPLACE ":.*" "" file ${test})
  set(file "${CMAKE_CURRENT_SOURCE_DIR}/${file}")
  if(NOT EXISTS "${file}")
    message(FATAL_ERROR "The test ${test} must be named after its file.")
  endif()
  file(RELATIVE_PATH directory "${PROJECT_SOURCE_DIR}/tests" "${CMAKE_CURRENT_SOURCE_DIR}")
  set(name ${directory}/${test})
  string(REGEX REPLACE "[.](c|py|sh)(:|$)" "\\2" stem ${test})
  string(REGEX REPLACE "[:/]" "_" stem ${stem})
  cmake_path(GET directory FILENAME target)
  string(APPEND target _${stem})
  return(PROPAGATE name file target)
endfunction()

# pcs_add_test(TEST COMMAND c... PARTS p... OPTION...) adds a test to `./bootstrap.sh test`, unless
# an option chooses another tier. The test has a working directory of its own, and says with exit
# code 77 that it cannot run here. All functions below take these options before their own lists:
#   LONG            It belongs to `test-long`.
#   REAL            It is LONG, and starts real ranks with an MPI or with PyTorch.
#   INTEGRATION     It belongs to `test-integration` and to `test-long`.
#   QUICK [a...]    It is INTEGRATION, and `test` runs a short form of it, the variant "quick", with
#                   PCS_QUICK=1 and these further arguments.
#   LINT, CLUSTER   It belongs to `lint` or to `test-cluster`.
#   SANITIZED       It also runs under the sanitizers, in `test-integration`.
#   SANITIZED_LONG  It also runs under the sanitizers, in `test-long`.
#   UBSAN_LONG      Likewise, but without AddressSanitizer, under which SMPI is too slow.
#   FAILS_ON r...   It fails if its output matches one of these regular expressions.
#   TIMEOUT SECONDS, ENVIRONMENT NAME=VALUE..., and PROPERTIES NAME VALUE... for CTest.
function(pcs_add_test test)
  cmake_parse_arguments(T "CLUSTER;INTEGRATION;LINT;LONG;REAL;SANITIZED;SANITIZED_LONG;UBSAN_LONG"
    "TIMEOUT" "COMMAND;ENVIRONMENT;FAILS_ON;PARTS;PROPERTIES;QUICK" TIMEOUT 120 ${ARGN})
  pcs_parse_test(${test})
  set(unknown ${T_PARTS} ${T_UNPARSED_ARGUMENTS})
  list(REMOVE_ITEM unknown ${PCS_PARTS})
  if(NOT T_PARTS OR unknown)
    message(FATAL_ERROR "The test ${name} needs PARTS from this list: ${PCS_PARTS}")
  endif()
  if("QUICK" IN_LIST ARGN)
    pcs_add_test(${test}:quick COMMAND ${T_COMMAND} ${T_QUICK} PARTS ${T_PARTS} TIMEOUT ${T_TIMEOUT}
      ENVIRONMENT ${T_ENVIRONMENT} PCS_QUICK=1 PROPERTIES ${T_PROPERTIES}
      FAILS_ON ${T_FAILS_ON})
    set(T_INTEGRATION ON)
  endif()
  if(T_REAL AND NOT T_INTEGRATION)
    set(T_LONG ON)
  endif()
  set(labels ${T_PARTS})
  foreach(label cluster integration lint long real sanitized sanitized_long ubsan_long)
    string(TOUPPER ${label} option)
    if(T_${option})
      list(APPEND labels ${label})
    endif()
  endforeach()

  add_test(NAME ${name} COMMAND ${T_COMMAND})
  math(EXPR seconds "${T_TIMEOUT} * ${PCS_TIMEOUT_FACTOR}")
  string(REGEX REPLACE "[:/]" "_" work ${test})
  set(work "${CMAKE_CURRENT_BINARY_DIR}/work/${work}")
  file(MAKE_DIRECTORY "${work}")
  list(APPEND T_FAILS_ON ${PCS_SANITIZER_RE})
  # The cost starts long tests first, so that no core is idle at the end.
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" TIMEOUT ${seconds} COST ${seconds}
    FAIL_REGULAR_EXPRESSION "${T_FAILS_ON}" SKIP_RETURN_CODE 77 WORKING_DIRECTORY "${work}"
    ${T_PROPERTIES})
  list(JOIN PCS_MPIS " " mpis)
  set(smpirun "PCS_SMPIRUN=${SMPI_SMPIRUN}")
  if("library" IN_LIST T_PARTS)
    set(smpirun "PCS_SMPIRUN=${PCS_HELPERS}/strict_smpirun.sh" "PCS_PLAIN_SMPIRUN=${SMPI_SMPIRUN}")
  endif()
  # A sanitizer's own exit code would be 1, which a script may expect from the command.
  set_property(TEST ${name} PROPERTY ENVIRONMENT
    "PCS_BUILD=${PROJECT_BINARY_DIR}" "PCS_SOURCE=${PROJECT_SOURCE_DIR}"
    "PCS_SANITIZER=${PCS_SANITIZER}" ${smpirun} "PCS_MPIS=${mpis}"
    ASAN_OPTIONS=exitcode=86:verify_asan_link_order=0 UBSAN_OPTIONS=exitcode=86 ${T_ENVIRONMENT})
endfunction()

# pcs_add_criterion_cases(TEST OPTION... CASES PATTERN [OF OTHER_TEST]) runs further cases of a
# program, which is that of the same file unless another test is named.
function(pcs_add_criterion_cases test)
  string(REGEX REPLACE ":.*" "" source ${test})
  cmake_parse_arguments(T "" "CASES;OF" "" CASES "*" OF ${source} ${ARGN})
  pcs_parse_test(${T_OF})
  pcs_add_test(${test} COMMAND ${target} --jobs 1 --filter "${T_CASES}"
    FAILS_ON ${PCS_SMPI_RE} "Tested: 0 "
    ENVIRONMENT "PCOLLSIM_DATA=${PROJECT_SOURCE_DIR}" ${T_UNPARSED_ARGUMENTS})
  if("UBSAN_LONG" IN_LIST ARGN)
    add_dependencies(ubsan_tests ${target})
  endif()
endfunction()

# pcs_add_criterion_test(TEST OPTION... [CASES PATTERN] [SOURCES s...] [HELPERS h...] LIBS l...)
# builds a program from the test's file, further sources, and sources in tests/helpers.
function(pcs_add_criterion_test test)
  cmake_parse_arguments(T "" "" "HELPERS;LIBS;SOURCES" ${ARGN})
  pcs_parse_test(${test})
  list(TRANSFORM T_HELPERS PREPEND "${PCS_HELPERS}/")
  add_executable(${target} "${file}" ${T_SOURCES} ${T_HELPERS})
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_compile_definitions(${target} PRIVATE
    PCS_SOURCE_DIR="${PROJECT_SOURCE_DIR}" PCS_BINARY_DIR="${PROJECT_BINARY_DIR}")
  target_link_libraries(${target} PRIVATE ${T_LIBS} PkgConfig::CRITERION pcs_sanitizer)
  target_compile_options(${target} PRIVATE -Wall -Wextra $<$<BOOL:${PCS_WERROR}>:-Werror>)
  # Criterion's macros take long to optimise, and only the searches through orders spend time in the
  # test's own code.
  if(NOT test MATCHES "orders")
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O1>)
  endif()
  if("pcs_simulate" IN_LIST T_LIBS)
    add_dependencies(${target} pcollsim-rank)
  endif()
  pcs_add_criterion_cases(${test} OF ${test} ${T_UNPARSED_ARGUMENTS})
endfunction()

# pcs_add_ranks_test(TEST ...) is a Criterion test whose ranks (tests/helpers/ranks.h) run on the
# built-in machine, or under SMPI if its variant is "smpi".
function(pcs_add_ranks_test test)
  cmake_parse_arguments(T "" "" "LIBS" ${ARGN})
  if(test MATCHES ":smpi$")
    set(machine HELPERS ranks_smpi.c smpi_world.c LIBS pcs_machine_smpi ${T_LIBS} pcs_platforms)
  else()
    set(machine HELPERS ranks.c LIBS ${T_LIBS} pcs_built_in)
  endif()
  pcs_add_criterion_test(${test} ${T_UNPARSED_ARGUMENTS} HELPERS shown.c ${machine})
endfunction()

# pcs_add_python_test(TEST OPTION... [CASES CLASS...]) runs a script, which can import the modules
# in tests/helpers.
function(pcs_add_python_test test)
  cmake_parse_arguments(T "" "" "CASES" ${ARGN})
  pcs_parse_test(${test})
  pcs_add_test(${test} COMMAND "${PCS_PYTHON}" -B "${file}" ${T_CASES} FAILS_ON "Ran 0 tests"
    ENVIRONMENT "PYTHONPATH=${PCS_HELPERS}" ${T_UNPARSED_ARGUMENTS})
endfunction()

# pcs_add_script_test(TEST OPTION... [ARGUMENTS a...]) runs a Bash script.
function(pcs_add_script_test test)
  cmake_parse_arguments(T "" "" "ARGUMENTS" ${ARGN})
  pcs_parse_test(${test})
  pcs_add_test(${test} ${T_UNPARSED_ARGUMENTS}
    COMMAND bash "${PCS_HELPERS}/run_script.sh" "${file}" ${T_ARGUMENTS})
endfunction()
