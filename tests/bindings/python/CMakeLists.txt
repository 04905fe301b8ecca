# The Python package pcollsim. Only frames.py needs pandas and NumPy.
pcs_add_python_test(interface.py PARTS python)
pcs_add_python_test(functions.py PARTS python)
pcs_add_python_test(serve.py PARTS python)
pcs_add_python_test(failures.py PARTS python LONG)
pcs_add_python_test(frames.py PARTS python LONG)

# Inputs as users write them, through the commands and the package.
pcs_add_python_test(yaml_forms.py PARTS python scenario sweep)
pcs_add_python_test(unread_columns.py PARTS python workloads import policies)
pcs_add_python_test(habits.py PARTS python policies)

# The files of pcoll_torch, without PyTorch.
pcs_add_python_test(torch_files.py PARTS python torch)
