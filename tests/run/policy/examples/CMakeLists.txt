set(modules "PYTHONPATH=${PCS_HELPERS}:${PROJECT_BINARY_DIR}/python")
pcs_add_python_test(behaviour.py PARTS docs policies ENVIRONMENT "${modules}")
pcs_add_python_test(run_notebook.py PARTS docs policies python LONG TIMEOUT 300
  ENVIRONMENT "${modules}")
pcs_add_script_test(installed.sh PARTS build policies LONG)
