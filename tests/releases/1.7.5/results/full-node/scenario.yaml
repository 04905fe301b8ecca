name: full-node
ranks: 8
steps: 8
seed: 1
warmup: 1
barrier: false
platform:
  model: flat
  links: aries
  ranks_per_node: 8
placement: block
collective:
  kind: solo
  schedule: auto
  type: float32
  bytes: 1048576
  payload: phantom
  late: accumulate
  result: latest
  sync_period: 0
  buckets: 1
  in_place: true
  flush: false
workload:
  compute: {distribution: lognormal, median: 0.001s, sigma: 0.3}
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
  trace: summary
