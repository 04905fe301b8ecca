# The Python package pcollsim. Only frames.py needs pandas and NumPy.
foreach(name interface functions serve failures frames)
  add_test(NAME python.${name} COMMAND "${PCS_PYTHON}" -B "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py")
  set(tier "")
  if(name MATCHES "failures|frames")
    set(tier LONG)
  endif()
  pcs_declare_test(python.${name} PARTS python ${tier})
endforeach()

# Inputs as users write them, through the commands and the package.
pcs_add_python_test(python.yaml_forms yaml_forms.py PARTS python scenario sweep)
pcs_add_python_test(python.unread_columns unread_columns.py PARTS python workloads import policies)
pcs_add_python_test(python.habits habits.py PARTS python policies)
