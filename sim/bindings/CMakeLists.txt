# The algorithms for real programs: libpcoll and the Python packages.
pcs_add_subdirectories()
