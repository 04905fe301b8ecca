format: 2  # results as of release 2.0.0
name: searched
ranks: 2
steps: 56
seed: 1
warmup: 1
barrier: false
platform:
  model: aries
  rendering: spread
  links: aries
placement: block
collective:
  kind: drop-compute
  schedule: auto
  type: float32
  bytes: 64
  payload: phantom
  late: accumulate
  result: latest
  sync_period: 0
  buckets: 1
  in_place: true
  flush: false
workload:
  compute: {distribution: lognormal, median: 0.1s, sigma: 1}
  delay: {distribution: constant, value: 0s}
  compute_parts: 12
  compute_limit: auto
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
