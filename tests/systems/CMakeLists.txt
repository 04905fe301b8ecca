if(NOT PCS_SANITIZER)
  pcs_add_script_test(wheel.sh PARTS build TIMEOUT 600 LONG)
endif()

pcs_add_script_test(installed.sh PARTS build)
pcs_add_script_test(packages.sh PARTS build LONG)
pcs_add_script_test(bootstrap.sh PARTS build)
pcs_add_script_test(failure_place.sh PARTS build)
