run_id: '99b3147e44589d05'
program: '2.0.0 (commit 81e313b4)'
simgrid: '3.32'
machine: built-in
wall_s: 0.002
memory_bytes: 7647232
format: 2
data: 'none'
stated: '{format: 2, ranks: 2, steps: 56, collective.kind: drop-compute, collective.bytes: 64, workload.compute: {distribution: lognormal, median: 100ms, sigma: 1}}'
sim_time_s: 10.067444069170813
messages: 112
messages_per_wall_s: 52570
smpirun: ''
finished: true
