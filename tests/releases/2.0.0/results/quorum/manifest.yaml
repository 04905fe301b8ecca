run_id: '3fec306db23c35ba'
program: '2.0.0 (commit a604355a)'
simgrid: '3.32'
machine: built-in
wall_s: 0.001
memory_bytes: 7073792
format: 2
data: 'none'
stated: '{format: 2, ranks: 4, steps: 8, collective.kind: quorum, collective.arrivals: 50%, collective.bytes: 64KiB, workload.compute: {distribution: lognormal, mean: 10ms, sd: 3ms}}'
sim_time_s: 0.08106288947812196
messages: 165
messages_per_wall_s: 177866
smpirun: ''
finished: true
