run_id: 'e77daa633122dc9b'
program: '1.7.5'
simgrid: '3.32'
machine: built-in
wall_s: 0.002
memory_bytes: 6680576
format: 2
data: 'none'
stated: '{format: 2, ranks: 8, steps: 37, collective.kind: parameter-server, collective.arrivals: 3, collective.bytes: 64KiB, workload.compute: {distribution: normal, mean: 10ms, sd: 10ms}, output.trace: summary}'
sim_time_s: 0.2034073245430965
messages: 232
messages_per_wall_s: 108901
smpirun: ''
finished: true
