# Written by pcollsim sweep (35d33c765e9cd67f). Once you edit this file, no sweep replaces it.
format: 2
scenario:
  ranks: 16
  steps: 12
  collective: {kind: sync, bytes: 64KiB}
  workload:
    compute: {distribution: trace, file: ../pauses.csv}
  output: {trace: summary}
  name: shifted
set:
  workload.delay: {distribution: normal, mean: 1ms, sd: 1ms}
zip:
  collective.kind: [sync, parameter-server]
  steps: [12, 192]
repeat: 1
