# The job of scaling.sh, which also sets the network, the ranks, the kind and the seed.
ranks: 8
steps: 128
collective: {kind: solo, bytes: 4MiB, max_staleness: 4}
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.45}}
