scenario:
  ranks: 4
  steps: 8
  collective: {kind: sync, bytes: 64KiB}
  workload: {compute: {distribution: lognormal, mean: 10ms, sd: 3ms}}
vary:
  collective.kind: [sync, majority]
repeat: 2
