run_id: '89ac3e595559bda6'
program: '1.7.5'
simgrid: '3.32'
machine: built-in
wall_s: 0.002
memory_bytes: 6541312
format: 2
data: 'none'
stated: '{format: 2, ranks: 8, steps: 8, platform.model: flat, platform.ranks_per_node: 8, collective.kind: solo, collective.bytes: 1MiB, workload.compute: {distribution: lognormal, median: 1ms, sigma: 0.3}, output.trace: summary}'
sim_time_s: 0.011038730585726329
messages: 440
messages_per_wall_s: 271681
smpirun: ''
finished: true
