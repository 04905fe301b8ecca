format: 1
scenario:
  ranks: 4
  workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.3}}
vary:
  collective.bytes: [100MiB, 1KiB]
  collective: [{kind: sync, bytes: 1KiB}, {kind: solo, bytes: 1KiB}]
