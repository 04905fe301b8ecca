format: 2  # results as of release 2.1.0
name: waiting
ranks: 4
steps: 8
seed: 1
warmup: 1
barrier: false
platform:
  model: aries
  rendering: spread
  links: aries
placement: block
collective:
  kind: solo
  schedule: auto
  type: float32
  bytes: 65536
  payload: phantom
  late: accumulate
  result: latest
  sync_period: 0
  max_staleness: 1
  buckets: 1
  in_place: true
  flush: false
workload:
  compute: {distribution: lognormal, median: 0.01s, sigma: 0.5, max: 0.015s}
  delay: {distribution: where, ranks: last, every: 2, of: {distribution: constant, value: 0.02s}}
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
