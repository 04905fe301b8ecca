# Questions that take many runs.
pcs_add_subdirectories()
