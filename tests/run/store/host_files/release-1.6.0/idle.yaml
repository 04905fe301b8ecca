format: 2
name: job
ranks: 8
steps: 12
platform: {model: flat, slow_hosts: 0, slow_factor: 2, scale: 1, ranks_per_node: 6}
collective: {kind: sync, bytes: 1MiB, schedule: auto}
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.1}}
output: {trace: summary}
