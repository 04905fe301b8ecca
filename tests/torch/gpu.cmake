# The CUDA path on a stand-in, and the self-check.
pcs_add_torch_test(gpu)
pcs_add_torch_test(gpu CURRENT)
