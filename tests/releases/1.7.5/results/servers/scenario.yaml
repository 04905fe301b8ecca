name: servers
ranks: 8
steps: 37
seed: 1
warmup: 1
barrier: false
platform:
  model: aries
  rendering: spread
  links: aries
placement: block
collective:
  kind: parameter-server
  arrivals: 3
  servers: 1
  type: float32
  bytes: 65536
  payload: phantom
  in_place: true
workload:
  compute: {distribution: normal, mean: 0.01s, sd: 0.01s}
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
