format: 2
name: job
ranks: 8
steps: 12
platform: {preset: summit-like}
collective: {kind: sync, bytes: 1MiB, schedule: two-level}
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.1}}
output: {trace: summary}
