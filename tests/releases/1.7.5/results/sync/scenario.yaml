name: stored
ranks: 16
steps: 10
seed: 1
warmup: 1
barrier: false
platform:
  model: gpus
  links: gpu
  gpus: 8
  inside: [9e-07s + 2.4e+10Bps, 1.5e-06s + 2.2e+11Bps, 1.55e-05s + 4.65e+11Bps]
  between: [5.7e-06s + 2.4e+09Bps, 2e-05s + 4.7e+10Bps]
  ranks_per_node: 8
placement: block
collective:
  kind: sync
  schedule: ring
  type: float32
  bytes: 1000000000
  payload: phantom
  late: accumulate
  result: latest
  sync_period: 0
  buckets: 1
  in_place: true
  flush: false
workload:
  compute: {distribution: lognormal, median: 0.1s, sigma: 0.3}
  delay: {distribution: constant, value: 0s}
costs:
  preset: gpu
  progress: own
  call: 2.7e-06s
  notice: 7e-06s
  copy_in: 7.5e-13s
  round: 1e-05s
  take: 0s
  reduce: 0s
  copy_out: 7.5e-13s
output:
  trace: summary
