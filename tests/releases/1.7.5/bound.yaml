format: 2
ranks: 6
steps: 12
platform: {model: flat}
collective: {kind: solo, bytes: 64KiB, max_staleness: 1}
workload: {compute: {distribution: lognormal, median: 1s, sigma: 0.5}}
