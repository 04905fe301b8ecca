format: 2
ranks: 6
steps: 6
barrier: true
platform: {model: flat}
collective: {kind: quorum, drawn: 6, arrivals: 4, bytes: 64KiB, buckets: 4, overlap: true}
workload: {compute: {distribution: lognormal, median: 100ms, sigma: 0.3}}
