# What if ranks stay slow? All settings draw their compute times from the same distribution, but a
# slow stretch lasts about 1 / (1 - correlation) steps. See docs/evidence/studies.md.
scenario:
  name: persistence
  ranks: 32
  steps: 1024
  platform: {preset: cray-xc, groups: 4}
  placement: round-robin-groups
  collective: {kind: solo, bytes: 16MiB, max_staleness: 4}
  workload:
    compute:
      distribution: correlated
      correlation: 0
      of: {distribution: lognormal, median: 10ms, sigma: 0.45}
vary:
  collective.kind: [sync, majority, solo, pipe-sgd]
  workload.compute.correlation: [0, 0.5, 0.8, 0.9, 0.99, 0.999]
repeat: 3
