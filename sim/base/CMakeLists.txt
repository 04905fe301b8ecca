# What every other part may use.
pcs_add_subdirectories()
