add_executable(torch_print_train_set print_train_set.c)
target_link_libraries(torch_print_train_set PRIVATE pcs_scenario pcs_warnings pcs_sanitizer)

# Python cannot load a library that was built with a sanitizer.
if(PCS_SANITIZER)
  return()
endif()

set(conda_python bash "${CMAKE_CURRENT_SOURCE_DIR}/conda_python.sh")
foreach(version current middle older)
  add_test(NAME torch.${version} COMMAND ${conda_python} ${version} --prepare)
  pcs_declare_test(torch.${version} PARTS torch TIMEOUT 900 LONG)
  set_tests_properties(torch.${version} PROPERTIES FIXTURES_SETUP ${version}_python)
endforeach()

# pcs_add_torch_test(AREA [VERSION]) - runs test_AREA.py with Debian's PyTorch, or with a version
# that conda_python.sh names.
function(pcs_add_torch_test area)
  set(name torch.${area})
  set(python "${PCS_PYTHON}")
  if(ARGN)
    set(name torch.${ARGN}.${area})
    set(python ${conda_python} ${ARGN})
  endif()
  add_test(NAME ${name}
    COMMAND ${python} -B -m pytest -q -p no:cacheprovider "${CMAKE_CURRENT_SOURCE_DIR}/test_${area}.py")
  set_tests_properties(${name} PROPERTIES
    ENVIRONMENT "PYTHONPATH=${PROJECT_BINARY_DIR}/python;OMP_NUM_THREADS=1")
  pcs_declare_test(${name} PARTS torch TIMEOUT 600 REAL)
  if(ARGN)
    set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED ${ARGN}_python)
  endif()
endfunction()

foreach(area attach check containment exits gpu install lines loop record replay sizes)
  pcs_add_torch_test(${area})
endforeach()
foreach(area attach loop record)
  pcs_add_torch_test(${area} middle)
endforeach()
foreach(area attach check frameworks gpu huggingface loop manual record sizes)
  pcs_add_torch_test(${area} current)
endforeach()
pcs_add_torch_test(frameworks older)
