# Written by pcollsim sweep (363c9ee5443fa98c). Once you edit this file, no sweep replaces it.
# Its keys have the meanings of release 2.
format: 2
scenario:
  ranks: 4
  steps: 8
  collective: {kind: sync, bytes: 64KiB}
  workload:
    compute: {distribution: lognormal, mean: 10ms, sd: 3ms}
  name: kinds
vary:
  collective.kind: [sync, majority]
repeat: 2
