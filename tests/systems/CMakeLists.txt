if(NOT PCS_SANITIZER)
  pcs_add_script_test(wheel.sh PARTS build TIMEOUT 600 LONG)
endif()
