# pcs_add_harness(NAME [SOURCES s...] [LIBS l...]) builds NAME.c, with sources of the product that
# are in no small library. Only run.sh builds with libFuzzer. Other builds link a program that is
# never run, so that the harness stays valid.
function(pcs_add_harness name)
  cmake_parse_arguments(H "" "" "LIBS;SOURCES" ${ARGN})
  list(TRANSFORM H_SOURCES PREPEND "${PROJECT_SOURCE_DIR}/")
  add_executable(fuzz_${name} ${name}.c ${H_SOURCES})
  target_link_libraries(fuzz_${name} PRIVATE ${H_LIBS} pcs_text pcs_sanitizer)
  if(NOT PCS_SANITIZER MATCHES fuzzer)
    target_compile_options(fuzz_${name} PRIVATE -O0)
    target_link_options(fuzz_${name} PRIVATE LINKER:--defsym=main=LLVMFuzzerTestOneInput)
  endif()
endfunction()

pcs_add_harness(benchmark LIBS pcs_platforms)
pcs_add_harness(csv LIBS pcs_platforms pcs_workloads)
pcs_add_harness(delays SOURCES sim/bindings/mpi/delays/table.c)
pcs_add_harness(directory LIBS pcs_workloads)
pcs_add_harness(json LIBS pcs_workloads)
pcs_add_harness(policy SOURCES sim/run/policy/decision.c sim/run/policy/plan.c LIBS pcs_analysis)
pcs_add_harness(results SOURCES sim/run/store/stored_rows.c sim/sweep/previous_table.c
  LIBS pcs_analysis)
pcs_add_harness(schedule LIBS pcs_schedule_file)
pcs_add_harness(yaml)
