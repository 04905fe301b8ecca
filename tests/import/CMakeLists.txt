pcs_add_criterion_test(unit import SOURCES cells.c statistics.c LIBS pcs_workloads)

foreach(name logs profiles random_forms)
  add_test(NAME import.${name} COMMAND python3 -B "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py")
  set_tests_properties(import.${name} PROPERTIES
    LABELS import TIMEOUT 600 ENVIRONMENT "PCS_BUILD=${PROJECT_BINARY_DIR}")
endforeach()
