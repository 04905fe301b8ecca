pcs_add_subdirectories()
