# Written by pcollsim sweep (b0b3048d82d65187). Once you edit this file, no sweep replaces it.
format: 2
scenario:
  ranks: 16
  steps: 4
  platform: a100-hdr
  collective: {kind: sync, bytes: 64KiB, bucket_bytes: 25MiB}
  workload:
    compute: {distribution: lognormal, median: 10ms, sigma: 0.3}
  name: rules
zip:
  collective.kind: [sync, gossip, oktopk]
  collective.layers: [lstm, ~, ~]
repeat: 1
