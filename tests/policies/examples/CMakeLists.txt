add_test(NAME policies.examples COMMAND python3 -B "${CMAKE_CURRENT_SOURCE_DIR}/behaviour.py")
pcs_declare_test(policies.examples PARTS docs policies)
add_test(NAME policies.notebook COMMAND "${PCS_PYTHON}" -B "${CMAKE_CURRENT_SOURCE_DIR}/run_notebook.py")
pcs_declare_test(policies.notebook PARTS docs policies python LONG TIMEOUT 300)
set_property(TEST policies.examples policies.notebook APPEND PROPERTY ENVIRONMENT
  "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/analysis:${PROJECT_BINARY_DIR}/python")

pcs_add_script_test(policies examples_installed PARTS build policies LONG COMMAND examples/installed.sh)
