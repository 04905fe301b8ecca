name: golden
ranks: 5
steps: 12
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
  drawn: 2
  arrivals: 1
  schedule: recursive-doubling
  type: float32
  bytes: 4096
  payload: phantom
  late: drop
  result: latest
  sync_period: 4
  buckets: 1
  flush: false
workload:
  compute: {distribution: constant, value: 0.001s}
  delay: {distribution: uniform, low: 0s, high: 0.0005s}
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
