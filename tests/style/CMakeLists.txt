pcs_add_script_test(style format PARTS build LINT)
pcs_add_script_test(style scripts PARTS build LINT TIMEOUT 600)
pcs_add_script_test(style types PARTS build LINT TIMEOUT 600)
pcs_add_script_test(style clang_tidy PARTS build LINT TIMEOUT 600 COMMAND clang_tidy.sh shallow)
pcs_add_script_test(style analyzer PARTS analyzer LONG TIMEOUT 1800 COMMAND clang_tidy.sh)
set_tests_properties(style.clang_tidy style.analyzer PROPERTIES PROCESSORS 2)

foreach(check cuts layers links)
  add_test(NAME style.${check} COMMAND python3 "${CMAKE_CURRENT_SOURCE_DIR}/${check}.py"
    WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
endforeach()
pcs_declare_test(style.cuts PARTS build LINT)
pcs_declare_test(style.layers PARTS build LINT)
pcs_declare_test(style.links PARTS docs LINT)
