pcs_add_script_test(style format)
pcs_add_script_test(style scripts TIMEOUT 600)
pcs_add_script_test(style clang_tidy TIMEOUT 1800)
set_tests_properties(style.clang_tidy PROPERTIES PROCESSORS 2)

foreach(check layers links)
  add_test(NAME style.${check} COMMAND python3 "${CMAKE_CURRENT_SOURCE_DIR}/${check}.py"
    WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(style.${check} PROPERTIES LABELS style)
endforeach()
