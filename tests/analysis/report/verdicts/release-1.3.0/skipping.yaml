format: 1
scenario:
  ranks: 3
  steps: 6
  collective: {kind: quorum, arrivals: 2, next_step: newest, bytes: 64}
  workload:
    compute: {distribution: lognormal, median: 100ms, sigma: 0.01}
    delay: {distribution: where, ranks: 0, steps: 5, of: {distribution: constant, value: 1s}}
vary: {collective.kind: [sync, quorum]}
