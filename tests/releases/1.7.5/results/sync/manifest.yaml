run_id: '32768a901b2b4e98'
program: '1.7.5'
simgrid: '3.32'
machine: built-in
wall_s: 0.001
memory_bytes: 7188480
format: 2
data: 'none'
stated: '{format: 2, ranks: 16, steps: 10, platform.preset: h100-ndr, collective.kind: sync, collective.schedule: ring, collective.bytes: 1GB, workload.compute: {distribution: lognormal, median: 100ms, sigma: 0.3}, output.trace: summary}'
sim_time_s: 1.9921681958515838
messages: 4800
messages_per_wall_s: 4376459
smpirun: ''
finished: true
