pcs_add_criterion_test(sparse_select.c PARTS sparse SANITIZED
  HELPERS sparse_ranks.c LIBS pcoll_sparse m)
pcs_add_criterion_test(residual.c PARTS sparse SANITIZED
  HELPERS sparse_ranks.c LIBS pcoll_sparse m)
pcs_add_criterion_test(packed.c PARTS sparse SANITIZED
  HELPERS sparse_ranks.c LIBS pcoll_sparse m)
pcs_add_library(sparse_without_avx2
  ../../../sim/pcoll/sparse/packed.c ../../../sim/pcoll/sparse/select.c)
target_compile_definitions(sparse_without_avx2 PRIVATE PCS_WITHOUT_AVX2)
pcs_add_criterion_test(packed.c:without_avx2 PARTS sparse SANITIZED
  HELPERS sparse_ranks.c LIBS sparse_without_avx2 pcoll_sparse m)

pcs_add_ranks_test(sparse.c PARTS sparse SANITIZED_LONG
  QUICK --filter "sparse/!(*any_number*)"
  HELPERS sparse_ranks.c LIBS pcoll_sparse)
pcs_add_ranks_test(sparse_partial.c PARTS sparse SANITIZED_LONG
  QUICK --filter "*/late_rank*"
  HELPERS sparse_ranks.c LIBS pcoll_sparse)
pcs_add_ranks_test(sparse_indices.c PARTS sparse LONG SANITIZED_LONG
  HELPERS sparse_ranks.c LIBS pcoll_sparse)
pcs_add_ranks_test(sparse_volume.c PARTS sparse LONG SANITIZED_LONG
  HELPERS sparse_ranks.c LIBS pcoll_sparse)

pcs_add_python_test(dense.py PARTS sparse SANITIZED_LONG)
pcs_add_python_test(late_selections.py PARTS sparse SANITIZED_LONG)
pcs_add_python_test(gaussian_threshold.py PARTS sparse SANITIZED_LONG)
pcs_add_python_test(nudged_counts.py PARTS sparse SANITIZED_LONG)
pcs_add_python_test(lead_in.py PARTS sparse SANITIZED_LONG)
pcs_add_script_test(sparse.sh PARTS sparse TIMEOUT 300)
pcs_add_script_test(corners.sh PARTS sparse TIMEOUT 300)
