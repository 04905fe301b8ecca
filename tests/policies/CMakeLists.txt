function(add_policy_test name script)
  pcs_add_python_test(policies.${name} ${script} PARTS policies TIMEOUT 600 ${ARGN})
endfunction()

add_policy_test(rounds rounds.py SANITIZED CASES Quick)
add_policy_test(rounds_long rounds.py LONG CASES Long)
add_policy_test(failures failures.py SANITIZED CASES Refusals Tables BuiltIn)
add_policy_test(failures_long failures.py LONG CASES Rounds Smpi Smpirun Ending)
# A run that the built-in machine ends early does not release what its ranks have allocated.
set_property(TEST policies.failures APPEND PROPERTY ENVIRONMENT LSAN_OPTIONS=detect_leaks=0)

pcs_add_subdirectories()
