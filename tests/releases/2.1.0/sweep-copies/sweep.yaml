# Written by pcollsim sweep (7e34871ee4c7b993). Once you edit this file, no sweep replaces it.
# Its keys have the meanings of release 2.
format: 2
scenario:
  ranks: 4
  steps: 8
  collective: {kind: sync, bytes: 64KiB}
  workload:
    compute: {distribution: trace, file: ../times.csv}
  name: traced
vary:
  collective.kind: [sync, solo]
repeat: 2
