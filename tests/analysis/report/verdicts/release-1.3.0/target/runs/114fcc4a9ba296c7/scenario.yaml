name: target
ranks: 2
steps: 16
seed: 1
warmup: 1
barrier: false
platform:
  model: aries
  rendering: spread
  links: aries
placement: block
train:
  model: hyperplane
  dimensions: 4
  points: 64
  eval_points: 2048
  batch: 8
  noise: 1
  rate: 0.1
  momentum: 0
  decay: 1
  decay_every: 0
  eval_every: 2
  target_loss: 2
collective:
  kind: majority
  schedule: auto
  type: float32
  bytes: 24
  payload: real
  late: accumulate
  result: in-order
  sync_period: 16
  buckets: 1
  flush: true
workload:
  compute: {distribution: lognormal, median: 0.01s, sigma: 0.5}
  delay: {distribution: constant, value: 0s}
costs:
  preset: default
  progress: own
  call: 2e-07s
  notice: 2e-07s
  copy_in: 1e-10s
  take: 0s
  reduce: 1.5e-10s
  copy_out: 1e-10s
output:
  trace: rounds
