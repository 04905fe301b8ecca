name: job
ranks: 4
steps: 8
seed: 1
warmup: 1
barrier: false
platform:
  file: "/tmp/study/release-1.1.0/net.xml"
  hostfile: "/tmp/study/release-1.1.0/spread-solo/hosts.txt"
placement: block
collective:
  kind: solo
  schedule: auto
  type: float32
  bytes: 8388608
  payload: phantom
  late: accumulate
  result: latest
  sync_period: 0
  buckets: 1
  flush: false
workload:
  compute: {distribution: lognormal, median: 0.02s, sigma: 0.3}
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
