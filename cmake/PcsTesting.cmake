# Helpers that declare tests. Names are kind.area[.case]; the ctest labels are the kind, the parts of
# the product that the test covers, and its tier.

# smpirun of SimGrid 3.32 exits with 0 after a deadlock and after MPI_Abort, and a LeakSanitizer
# report does not fail a Criterion test: these words in the output fail the test instead.
set(PCS_SMPI_RE "Deadlock detected;MPI_Abort was called;without calling MPI_Finalize;\
did not call MPI_Finalize")
set(PCS_SANITIZER_RE "Sanitizer;runtime error:")

# Timeouts only guard against hangs, so they leave room for slow machines and sanitizers.
set(PCS_TIMEOUT_FACTOR 3)

# tests/parts.txt lists the parts, one at the start of each line.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS tests/parts.txt)
file(STRINGS tests/parts.txt PCS_PARTS REGEX "^[a-z]")
list(TRANSFORM PCS_PARTS REPLACE " .*" "")

# Tests of these kinds always run under the sanitizers too.
set(PCS_SANITIZED_KINDS analysis compare import machine smpi store unit)

# Debian installs python3-torch for /usr/bin/python3, which need not be the first one in PATH.
find_program(PCS_PYTHON python3 HINTS /usr/bin DOC "The Python that runs the tests of pcoll_torch")

# pcs_declare_test(NAME PARTS p... [TIMEOUT SECONDS] OPTION...) - the
# properties of a test that was added. All functions below take the same options.
#   LONG            it belongs to `./bootstrap.sh test-long`
#   REAL            likewise, and it starts real ranks, with an MPI or with PyTorch
#   INTEGRATION     it is LONG, and also belongs to `./bootstrap.sh test-integration`
#   LINT            it belongs to `./bootstrap.sh lint`
#   SANITIZED       it also runs under the sanitizers, whatever its kind
#   SANITIZED_LONG  it does so only in the preset sanitizers-long
function(pcs_declare_test name)
  cmake_parse_arguments(T "INTEGRATION;LINT;LONG;REAL;SANITIZED;SANITIZED_LONG" "TIMEOUT" "PARTS" ${ARGN})
  set(unknown ${T_PARTS} ${T_UNPARSED_ARGUMENTS})
  list(REMOVE_ITEM unknown ${PCS_PARTS})
  if(NOT T_PARTS OR unknown)
    message(FATAL_ERROR "The test ${name} needs PARTS from this list: ${PCS_PARTS}")
  endif()
  string(REGEX MATCH "^[a-z]+" kind ${name})
  set(labels ${T_PARTS})
  if(NOT kind IN_LIST PCS_PARTS) # A directory must not add a test to the part of the same name.
    list(APPEND labels ${kind})
  endif()
  set(tier "")
  if(T_LINT)
    list(APPEND labels lint)
  endif()
  if(T_INTEGRATION)
    list(APPEND labels integration)
    set(T_LONG ON)
  endif()
  if(T_REAL)
    list(APPEND labels real)
    set(T_LONG ON)
  endif()
  if(T_LONG OR (T_SANITIZED_LONG AND PCS_SANITIZER))
    list(APPEND labels long)
    set(tier -long)
  endif()
  if(T_SANITIZED OR T_SANITIZED_LONG OR (kind IN_LIST PCS_SANITIZED_KINDS AND NOT T_LONG))
    list(APPEND labels sanitized${tier})
  endif()
  if(NOT T_TIMEOUT)
    set(T_TIMEOUT 120)
  endif()
  math(EXPR seconds "${T_TIMEOUT} * ${PCS_TIMEOUT_FACTOR}")
  # The cost starts long tests first, so that no core is idle at the end.
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" TIMEOUT ${seconds} COST ${seconds}
    FAIL_REGULAR_EXPRESSION "${PCS_SANITIZER_RE}")
  # A sanitizer's own exit code would be 1, which a script may expect from the command.
  set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT
    "PCS_BUILD=${PROJECT_BINARY_DIR}" "PCS_SOURCE=${PROJECT_SOURCE_DIR}" "PCS_SANITIZER=${PCS_SANITIZER}"
    ASAN_OPTIONS=exitcode=86:verify_asan_link_order=0 UBSAN_OPTIONS=exitcode=86)
endfunction()

# pcs_add_criterion_cases(NAME TARGET PATTERN OPTIONS...) - runs the matching cases of a program.
function(pcs_add_criterion_cases name target pattern)
  add_test(NAME ${name} COMMAND ${target} --jobs 1 --filter "${pattern}")
  pcs_declare_test(${name} ${ARGN})
  set_property(TEST ${name} APPEND PROPERTY FAIL_REGULAR_EXPRESSION ${PCS_SMPI_RE} "Tested: 0 ")
  set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT "PCOLLSIM_DATA=${PROJECT_SOURCE_DIR}")
endfunction()

# pcs_add_criterion_test(KIND AREA OPTIONS... [CASES PATTERN] SOURCES s... LIBS l...)
function(pcs_add_criterion_test kind area)
  cmake_parse_arguments(T "" "CASES" "SOURCES;LIBS" CASES "*" ${ARGN})
  set(target ${kind}_${area})
  add_executable(${target} ${T_SOURCES})
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_compile_definitions(${target} PRIVATE
    PCS_SOURCE_DIR="${PROJECT_SOURCE_DIR}" PCS_BINARY_DIR="${PROJECT_BINARY_DIR}")
  target_link_libraries(${target} PRIVATE ${T_LIBS} PkgConfig::CRITERION pcs_sanitizer)
  target_compile_options(${target} PRIVATE -Wall -Wextra)
  # Criterion's macros take long to optimise, and only the searches through orders spend time in the
  # test's own code.
  if(NOT area MATCHES "orders")
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O1>)
  endif()
  if(PCS_SANITIZER MATCHES address)
    target_link_libraries(${target} PRIVATE pcs_quiet_fork)
  endif()
  pcs_add_criterion_cases(${kind}.${area} ${target} "${T_CASES}" ${T_UNPARSED_ARGUMENTS})
endfunction()

# pcs_add_ranks_test(AREA OPTIONS... [ON_BOTH [LONG_ON_SMPI]] LIBS l...) - tests/machine/AREA.c, whose
# ranks run (tests/helpers/ranks.h) on the built-in machine; ON_BOTH: and once more under SMPI, as
# smpi.AREA, to which LONG_ON_SMPI and SANITIZED_LONG_ON_SMPI give these two options.
function(pcs_add_ranks_test area)
  cmake_parse_arguments(T "ON_BOTH;LONG_ON_SMPI;SANITIZED_LONG_ON_SMPI" "" "LIBS" ${ARGN})
  set(helpers "${PROJECT_SOURCE_DIR}/tests/helpers")
  pcs_add_criterion_test(machine ${area} ${T_UNPARSED_ARGUMENTS}
    SOURCES ${area}.c "${helpers}/shown.c" "${helpers}/ranks.c" LIBS ${T_LIBS} pcs_built_in)
  foreach(option LONG SANITIZED_LONG)
    if(T_${option}_ON_SMPI)
      list(APPEND T_UNPARSED_ARGUMENTS ${option})
    endif()
  endforeach()
  if(T_ON_BOTH)
    pcs_add_criterion_test(smpi ${area} ${T_UNPARSED_ARGUMENTS}
      SOURCES ${area}.c "${helpers}/shown.c" "${helpers}/ranks_smpi.c" "${helpers}/smpi_world.c"
      LIBS pcs_machine_smpi ${T_LIBS} pcs_platforms)
  endif()
endfunction()

# pcs_add_python_test(NAME SCRIPT OPTIONS... [CASES CLASS...]) - runs a script of the current folder,
# which can import tests/analysis/commands.py.
function(pcs_add_python_test name script)
  cmake_parse_arguments(T "" "" "CASES" ${ARGN})
  add_test(NAME ${name} COMMAND python3 -B "${CMAKE_CURRENT_SOURCE_DIR}/${script}" ${T_CASES})
  pcs_declare_test(${name} ${T_UNPARSED_ARGUMENTS})
  set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT
    "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/analysis")
endfunction()

# pcs_add_bash_test(NAME SCRIPT ARGUMENT...) - adds a test whose failures print their file and line.
function(pcs_add_bash_test name)
  add_test(NAME ${name}
    COMMAND bash -c [[. "$PCS_SOURCE/tests/helpers/failures.sh"$<SEMICOLON> . "$0" "$@"]] ${ARGN})
endfunction()

# pcs_add_script_test(KIND AREA OPTIONS... [COMMAND SCRIPT ARGUMENT...]) - runs tests/KIND/AREA.sh, or
# that other script; it gets PCS_BUILD and PCS_SOURCE and a scratch folder of its own as working
# directory. With exit code 77 it says that it cannot run here.
function(pcs_add_script_test kind area)
  cmake_parse_arguments(T "" "" "COMMAND" ${ARGN})
  if(NOT T_COMMAND)
    set(T_COMMAND ${area}.sh)
  endif()
  list(POP_FRONT T_COMMAND script)
  set(work "${CMAKE_CURRENT_BINARY_DIR}/work/${area}")
  file(MAKE_DIRECTORY "${work}")
  pcs_add_bash_test(${kind}.${area} "${PROJECT_SOURCE_DIR}/tests/${kind}/${script}" ${T_COMMAND})
  pcs_declare_test(${kind}.${area} ${T_UNPARSED_ARGUMENTS})
  set_tests_properties(${kind}.${area} PROPERTIES SKIP_RETURN_CODE 77 WORKING_DIRECTORY "${work}")
endfunction()
