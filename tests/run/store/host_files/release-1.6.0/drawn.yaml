format: 2
name: job
ranks: 8
steps: 12
platform: {model: flat, slow_hosts: 1, slow_factor: 3.0}
collective: {kind: sync, bytes: 1MiB, schedule: auto}
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.1}}
output: {trace: summary}
