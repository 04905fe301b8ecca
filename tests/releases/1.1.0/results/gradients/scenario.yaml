name: gradients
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
  kind: local-sgd
  every: 2
  schedule: auto
  type: float32
  bytes: 4000
  payload: phantom
  late: accumulate
  result: latest
  sync_period: 0
  buckets: 1
  flush: false
workload:
  compute: {distribution: exponential, mean: 0.1s}
  delay: {distribution: constant, value: 0s}
costs:
  preset: gpu-staged
  progress: own
  call: 2.7e-06s
  notice: 7e-06s
  copy_in: 1.96e-11s
  take: 0s
  reduce: 0s
  copy_out: 1.96e-11s
output:
  trace: summary
