format: 2  # results as of release 2.0.0
name: job
ranks: 2
steps: 2
seed: 1
warmup: 1
barrier: false
platform:
  model: flat
  links: aries
  scale: 256
placement: block
collective:
  kind: topka
  bytes: 400000
  in_place: true
  density: 0.001
gradients:
  values: student-t
  freedom: 0.4
  support: 4
  skew: 1
  clusters: 1
  overlap: 0
  drift: 0
  movement: 0
workload:
  compute: {distribution: constant, value: 0.001s}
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
  trace: steps
