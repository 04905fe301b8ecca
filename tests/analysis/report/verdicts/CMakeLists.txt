# Whether the conclusions of a report follow from its runs.
function(add_verdict_test file cases)
  pcs_add_python_test(${file}:${cases} PARTS report ${ARGN} TIMEOUT 3000 CASES ${cases})
endfunction()

add_verdict_test(cases.py Metrics SANITIZED_LONG QUICK)
add_verdict_test(cases.py Length SANITIZED_LONG QUICK)
add_verdict_test(cases.py Pairs SANITIZED)
add_verdict_test(cases.py Release store sweep SANITIZED)
pcs_add_python_test(choices.py PARTS report SANITIZED QUICK TIMEOUT 600)

# A property runs on a few cases in CI, and on further ones in test-long.
function(add_property_test file cases few many)
  add_verdict_test(${file} ${cases} ${ARGN} SANITIZED_LONG QUICK
    ENVIRONMENT PCS_VERDICTS_CASES=${few})
  pcs_add_python_test(${file}:${cases}_long PARTS report ${ARGN} LONG TIMEOUT 3000
    ENVIRONMENT PCS_VERDICTS_CASES=${many} PCS_VERDICTS_SEED=100 CASES ${cases})
endfunction()

add_property_test(properties.py Forms 16 500)
add_property_test(properties.py Verdicts 48 2000)
add_property_test(properties.py Identities 24 1000 rounds)
add_property_test(ranking.py Ranking 32 600)

# These need NumPy.
add_verdict_test(against_oracle.py SameTimes INTEGRATION)
add_verdict_test(against_oracle.py Coverage LONG)
