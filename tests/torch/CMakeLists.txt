add_executable(torch_print_train_set print_train_set.c)
target_link_libraries(torch_print_train_set PRIVATE pcs_scenario pcs_warnings pcs_sanitizer)

# Python cannot load a library that was built with a sanitizer.
if(PCS_SANITIZER)
  return()
endif()

set(current_python bash "${CMAKE_CURRENT_SOURCE_DIR}/current_python.sh")
add_test(NAME torch.current COMMAND ${current_python} --prepare)
pcs_declare_test(torch.current PARTS torch TIMEOUT 900 LONG)
set_tests_properties(torch.current PROPERTIES FIXTURES_SETUP current_python)

# pcs_add_torch_test(AREA [LONG | CURRENT]) - runs test_AREA.py with Debian's PyTorch, or with CURRENT
# as a long test with the current PyTorch and the trainers.
function(pcs_add_torch_test area)
  set(name torch.${area})
  set(python "${PCS_PYTHON}")
  set(tier ${ARGN})
  if(ARGN STREQUAL CURRENT)
    set(name torch.current.${area})
    set(python ${current_python})
    set(tier LONG)
  endif()
  add_test(NAME ${name}
    COMMAND ${python} -B -m pytest -q -p no:cacheprovider "${CMAKE_CURRENT_SOURCE_DIR}/test_${area}.py")
  set_tests_properties(${name} PROPERTIES
    ENVIRONMENT "PYTHONPATH=${PROJECT_BINARY_DIR}/python;OMP_NUM_THREADS=1")
  pcs_declare_test(${name} PARTS torch TIMEOUT 300 ${tier})
  if(ARGN STREQUAL CURRENT)
    set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED current_python)
  endif()
endfunction()

foreach(area attach check containment lines loop record replay)
  pcs_add_torch_test(${area})
endforeach()
foreach(area exits gpu install sizes)
  pcs_add_torch_test(${area} LONG)
endforeach()
foreach(area attach check frameworks gpu loop manual record sizes)
  pcs_add_torch_test(${area} CURRENT)
endforeach()
