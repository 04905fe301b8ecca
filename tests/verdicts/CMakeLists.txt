# Whether the conclusions of a report follow from its runs.
function(add_verdict_test name file cases)
  add_test(NAME verdicts.${name}
    COMMAND "${PCS_PYTHON}" -B "${CMAKE_CURRENT_SOURCE_DIR}/${file}.py" ${cases})
  pcs_declare_test(verdicts.${name} PARTS report ${ARGN} TIMEOUT 3000)
  set_property(TEST verdicts.${name} APPEND PROPERTY ENVIRONMENT
    "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/analysis")
endfunction()

add_verdict_test(metrics cases Metrics SANITIZED_LONG)
add_verdict_test(length cases Length SANITIZED_LONG)
add_verdict_test(pairs cases Pairs SANITIZED)
add_verdict_test(release cases Release store sweep SANITIZED)

# A property runs on a few cases in the test command, and on further ones in test-long.
function(add_property_test name cases few many)
  add_verdict_test(${name} properties ${cases} ${ARGN} SANITIZED_LONG)
  add_verdict_test(${name}_long properties ${cases} ${ARGN} LONG)
  set_property(TEST verdicts.${name} APPEND PROPERTY ENVIRONMENT PCS_VERDICTS_CASES=${few})
  set_property(TEST verdicts.${name}_long APPEND PROPERTY ENVIRONMENT
    PCS_VERDICTS_CASES=${many} PCS_VERDICTS_SEED=100)
endfunction()

add_property_test(forms Forms 16 500)
add_property_test(headlines Verdicts 48 2000)
add_property_test(identities Identities 24 1000 rounds)

# These need NumPy.
add_verdict_test(oracle against_oracle SameTimes INTEGRATION)
add_verdict_test(coverage against_oracle Coverage LONG)
