name: k483
ranks: 48
steps: 8
seed: 3
warmup: 1
barrier: false
platform:
  model: fat-tree
  links: edr
  taper: 16
placement: random
collective:
  kind: solo
  policy: "fixed"
  schedule: auto
  type: float32
  bytes: 16777216
  payload: phantom
  late: accumulate
  result: latest
  sync_period: 16
  buckets: 1
  in_place: true
  flush: false
workload:
  compute: {distribution: lognormal, median: 0.01s, sigma: 0.3}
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
  trace: steps
