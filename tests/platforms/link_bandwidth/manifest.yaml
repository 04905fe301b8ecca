run_id: '350f9c7a427c9ccf'
program: '1.6.0 (commit 5f1af728)'
simgrid: '3.32'
machine: built-in
wall_s: 0.003
memory_bytes: 6881280
format: 2
data: 'none'
stated: '{format: 2, ranks: 16, steps: 4, platform.preset: cray-xc, collective.kind: sync, collective.bytes: 4MiB, workload.compute: {distribution: lognormal, median: 1ms, sigma: 0.3}}'
sim_time_s: 0.013585813151290772
messages: 512
messages_per_wall_s: 157497
smpirun: ''
finished: true
