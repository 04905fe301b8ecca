# Written by pcollsim sweep (f30f9e713879c0d2). Once you edit this file, no sweep replaces it.
format: 2
scenario:
  ranks: 4
  steps: 8
  platform: {model: flat, ranks_per_node: 4}
  collective: {kind: sync, every: 2}
  workload:
    compute: {distribution: lognormal, median: 1ms, sigma: 0.3}
  name: defaults
zip:
  collective.kind: [sync, solo, oktopk]
  train:
    - ~
    - {model: hyperplane, dimensions: 8, points: 64, batch: 16, decay: 0.5}
    - ~
  collective.elements: [1000, ~, 1000]
repeat: 1
