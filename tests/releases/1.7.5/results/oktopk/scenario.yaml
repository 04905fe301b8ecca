name: oktopk
ranks: 8
steps: 8
seed: 1
warmup: 1
barrier: false
platform:
  model: flat
  links: aries
  ranks_per_node: 4
placement: block
collective:
  kind: oktopk
  bytes: 40000
  in_place: true
  density: 0.01
  tau_prime: 128
  tau: 64
  repartition: true
  balancing: true
  nudging: vgg
  in_flight: 4
gradients:
  values: normal
  support: 4
  skew: 1
  clusters: 1
  overlap: 0
  drift: 0
  movement: 0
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
  scan: 5e-10s
  select: 2e-10s
  staging: 0s
output:
  trace: summary
