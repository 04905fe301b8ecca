# The Python package pcollsim. Only frames.py needs pandas and NumPy.
foreach(name interface functions serve failures frames)
  add_test(NAME python.${name} COMMAND "${PCS_PYTHON}" -B "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py")
  set(tier "")
  if(name MATCHES "failures|frames")
    set(tier LONG)
  endif()
  pcs_declare_test(python.${name} PARTS python ${tier})
endforeach()
