# Written by pcollsim sweep (3ebb9ac1abbd09d4). Once you edit this file, no sweep replaces it.
# Its keys have the meanings of release 2.
format: 2
scenario:
  name: searched
  ranks: 2
  steps: 56
  collective: {kind: drop-compute, bytes: 64}
  workload:
    compute: {distribution: lognormal, median: 100ms, sigma: 1}
vary:
  collective.kind: [sync, drop-compute]
repeat: 1
