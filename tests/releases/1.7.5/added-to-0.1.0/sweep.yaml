# Written by pcollsim sweep (1de618bfd9586554). Once you edit this file, no sweep replaces it.
format: 0
scenario:
  ranks: 4
  steps: 8
  seed: 1
  workload:
    compute: {distribution: lognormal, median: 10ms, sigma: 0.3}
  collective: {kind: solo, bytes: 1MiB}
  name: defaults
set:
  output.trace: summary
vary:
  collective.kind: [sync, solo]
repeat: 2
