format: 2  # results as of release 2.1.0
name: quorum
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
  kind: quorum
  drawn: 100%
  arrivals: 50%
  schedule: auto
  type: float32
  bytes: 65536
  payload: phantom
  late: accumulate
  result: latest
  sync_period: 0
  buckets: 1
  in_place: true
  flush: false
workload:
  compute: {distribution: lognormal, mean: 0.01s, sd: 0.003s}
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
