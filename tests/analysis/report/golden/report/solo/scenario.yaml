name: golden
ranks: 4
steps: 6
seed: 1
warmup: 1
barrier: true
platform:
  model: aries
  rendering: spread
  links: aries
placement: block
collective:
  kind: solo
  schedule: recursive-doubling
  type: float32
  bytes: 4096
  payload: phantom
  late: accumulate
  result: latest
  sync_period: 0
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
