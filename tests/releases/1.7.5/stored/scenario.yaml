name: bound
ranks: 6
steps: 12
seed: 1
warmup: 1
barrier: false
platform:
  model: flat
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
  compute: {distribution: lognormal, median: 1s, sigma: 0.5}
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
