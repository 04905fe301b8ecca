run_id: 'd9f490f8c75bfb7b'
program: '1.7.5'
simgrid: '3.32'
machine: built-in
wall_s: 0.004
memory_bytes: 7331840
format: 2
data: 'none'
stated: '{format: 2, ranks: 8, steps: 8, platform.model: flat, platform.ranks_per_node: 4, collective.kind: oktopk, collective.elements: 10000, workload.compute: {distribution: lognormal, median: 1ms, sigma: 0.3}, output.trace: summary}'
sim_time_s: 0.010922145652180904
messages: 1374
messages_per_wall_s: 325914
smpirun: ''
finished: true
