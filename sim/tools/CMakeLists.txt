# The tools beside run and sweep: compare, validate, and the fit to benchmarks.
pcs_add_subdirectories()
