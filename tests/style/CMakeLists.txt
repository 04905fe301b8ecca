pcs_add_script_test(format.sh PARTS build LINT)
pcs_add_script_test(scripts.sh PARTS build LINT TIMEOUT 600)
pcs_add_script_test(types.sh PARTS build LINT TIMEOUT 600)
pcs_add_script_test(clang_tidy.sh PARTS build LINT TIMEOUT 600 PROPERTIES PROCESSORS 2
  ARGUMENTS shallow)
pcs_add_script_test(clang_tidy.sh:analyzer PARTS analyzer LONG TIMEOUT 1800 PROPERTIES PROCESSORS 2)

set(in_root PROPERTIES WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
pcs_add_python_test(cuts.py PARTS build LINT ${in_root})
pcs_add_python_test(layers.py PARTS build LINT ${in_root})
pcs_add_python_test(links.py PARTS docs LINT ${in_root})
pcs_add_python_test(releases.py PARTS build LINT ${in_root})
pcs_add_python_test(width.py PARTS docs LINT ${in_root})
