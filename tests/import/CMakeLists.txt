pcs_add_criterion_test(unit import PARTS import SOURCES cells.c statistics.c LIBS pcs_workloads)

foreach(name evidence forms logs misleading profiles random_evidence random_forms)
  add_test(NAME import.${name} COMMAND python3 -B "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py")
  set(tier "")
  if(name MATCHES "^random_")
    set(tier LONG SANITIZED_LONG)
  endif()
  pcs_declare_test(import.${name} PARTS import TIMEOUT 200 ${tier})
endforeach()

pcs_add_script_test(import earlier_readings PARTS import)
