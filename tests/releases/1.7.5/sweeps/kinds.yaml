scenario:
  ranks: 4
  steps: 8
  collective: {kind: sync, bytes: 1MiB}
  workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.3}}
vary: {collective.kind: [sync, solo]}
repeat: 2
