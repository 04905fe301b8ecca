run_id: '24a642be15b4ec00'
program: '1.7.5 (commit 77ec683c)'
simgrid: '3.32'
machine: rounds
wall_s: 0.002
memory_bytes: 6619136
format: 2
data: 'none'
stated: '{format: 2, ranks: 6, steps: 12, platform.model: flat, collective.kind: solo, collective.bytes: 64KiB, collective.max_staleness: 1, workload.compute: {distribution: lognormal, median: 1s, sigma: 0.5}}'
sim_time_s: 16.90071151629931
smpirun: ''
finished: true
