run_id: 'bcedd57b902f012e'
program: '1.7.5'
simgrid: '3.32'
machine: built-in
wall_s: 0.003
memory_bytes: 7008256
format: 2
data: 'none'
stated: '{format: 2, ranks: 8, steps: 8, train.model: hyperplane, train.dimensions: 8, train.points: 64, train.batch: 16, train.decay: 0.5, collective.kind: solo, workload.compute: {distribution: lognormal, median: 1ms, sigma: 0.3}, output.trace: summary}'
sim_time_s: 0.00936595372813471
messages: 272
messages_per_wall_s: 106802
smpirun: ''
finished: true
