pcs_add_python_test(complete.py PARTS scenario)

foreach(shard RANGE 1 4)
  pcs_add_python_test(matrix.py:${shard} PARTS scenario sweep report run store
    INTEGRATION TIMEOUT 600 CASES ${shard}/4)
endforeach()

foreach(shard RANGE 1 2)
  pcs_add_python_test(triples.py:${shard} PARTS scenario sweep report run store
    LONG TIMEOUT 600 CASES ${shard}/2)
endforeach()

pcs_add_python_test(metrics.py:sample PARTS report run rounds machine INTEGRATION TIMEOUT 600
  ENVIRONMENT PCS_SEED=1)

foreach(shard RANGE 1 2)
  pcs_add_python_test(metrics.py:${shard} PARTS report run rounds machine
    LONG TIMEOUT 900 CASES ${shard}/2)
endforeach()
