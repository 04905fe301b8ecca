run_id: '5564ac5aa1c17cf0'
program: '2.1.0 (commit 9e3b1bfa-dirty)'
simgrid: '3.32'
machine: built-in
wall_s: 0.004
memory_bytes: 7774208
format: 2
data: 'none'
stated: '{format: 2, ranks: 4, steps: 8, collective.kind: quorum, collective.arrivals: 50%, collective.bytes: 64KiB, workload.compute: {distribution: lognormal, mean: 10ms, sd: 3ms}}'
sim_time_s: 0.08106288947812196
messages: 165
messages_per_wall_s: 38491
smpirun: ''
finished: true
