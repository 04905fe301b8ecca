name: skipping
ranks: 3
steps: 6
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
  drawn: 1e+02%
  arrivals: 2
  next_step: newest
  schedule: auto
  type: float32
  bytes: 64
  payload: phantom
  late: accumulate
  result: latest
  sync_period: 0
  buckets: 1
  flush: false
workload:
  compute: {distribution: lognormal, median: 0.1s, sigma: 0.01}
  delay: {distribution: where, ranks: 0, steps: 5, of: {distribution: constant, value: 1s}}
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
