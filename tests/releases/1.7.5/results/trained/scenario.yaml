name: trained
ranks: 8
steps: 8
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
  dimensions: 8
  points: 64
  eval_points: 2048
  batch: 16
  noise: 1
  rate: 0.01
  momentum: 0
  decay: 0.5
  decay_every: 0
  eval_every: 4
collective:
  kind: solo
  schedule: auto
  type: float32
  bytes: 36
  payload: real
  late: accumulate
  result: latest
  sync_period: 0
  buckets: 1
  in_place: true
  flush: true
workload:
  compute: {distribution: lognormal, median: 0.001s, sigma: 0.3}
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
  trace: summary
