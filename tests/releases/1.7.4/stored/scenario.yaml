name: buckets
ranks: 6
steps: 6
seed: 1
warmup: 1
barrier: true
platform:
  model: flat
  links: aries
placement: block
collective:
  kind: quorum
  drawn: 6
  arrivals: 4
  schedule: auto
  type: float32
  bytes: 65536
  payload: phantom
  late: accumulate
  result: latest
  sync_period: 0
  buckets: 4
  overlap: true
  in_place: true
  flush: false
workload:
  compute: {distribution: lognormal, median: 0.1s, sigma: 0.3}
  delay: {distribution: constant, value: 0s}
  backward_share: 0.6666666666666666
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
