# Debian installs python3-torch for /usr/bin/python3, which need not be the first one in PATH.
find_program(PCS_PYTHON python3 HINTS /usr/bin DOC "The Python that runs the tests of pcoll_torch")

add_executable(torch_print_train_set print_train_set.c)
target_link_libraries(torch_print_train_set PRIVATE pcs_scenario pcs_warnings pcs_sanitizer)

# Python cannot load a library that was built with a sanitizer.
if(PCS_SANITIZER)
  return()
endif()
foreach(area attach exits lines record replay install)
  add_test(NAME torch.${area}
    COMMAND "${PCS_PYTHON}" -B -m pytest -q -p no:cacheprovider
            "${CMAKE_CURRENT_SOURCE_DIR}/test_${area}.py")
  set_tests_properties(torch.${area} PROPERTIES
    ENVIRONMENT "PYTHONPATH=${PROJECT_BINARY_DIR}/python;OMP_NUM_THREADS=1")
  pcs_declare_test(torch.${area} PARTS torch TIMEOUT 300)
endforeach()
