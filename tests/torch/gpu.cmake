# The CUDA path on a stand-in, and the self-check.
foreach(area gpu check)
  pcs_add_torch_test(${area})
  pcs_add_torch_test(${area} CURRENT)
endforeach()
