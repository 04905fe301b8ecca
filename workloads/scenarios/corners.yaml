# Sparse and partial: ResNet-50's gradient on 16 cloud machines with 10 Gbit Ethernet, steps as unequal
# as measured there. This is the corner dense and sync; set collective for the others.
name: corners
ranks: 16
steps: 100
seed: 1
warmup: 10
platform: {model: flat, links: 10gbe, scale: 64}
collective: {kind: sync, elements: 25559081, schedule: rabenseifner}
workload:
  compute: {distribution: empirical, file: ../data/resnet50_cloud_batch_ms_hist.csv, unit: 1ms}
costs: {preset: default}
output: {trace: rounds}
