# Written by pcollsim sweep (4d115b98e7b7b76c). Once you edit this file, no sweep replaces it.
format: 1
scenario:
  ranks: 4
  steps: 8
  collective: {kind: sync, bytes: 1MiB}
  workload:
    compute: {distribution: lognormal, median: 10ms, sigma: 0.3}
  name: kinds
vary:
  collective.kind: [sync, solo]
repeat: 2
