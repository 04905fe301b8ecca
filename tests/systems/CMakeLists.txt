if(NOT PCS_SANITIZER)
  pcs_add_script_test(systems wheel PARTS build TIMEOUT 600 LONG)
endif()
