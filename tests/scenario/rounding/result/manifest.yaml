run_id: '3d6c92b1c96acae2'
program: '2.0.0 (commit 81e313b4)'
simgrid: '3.32'
machine: built-in
scale: 256  # messages this many times shorter on a network as much slower
wall_s: 0.001
memory_bytes: 7675904
format: 2
data: 'none'
stated: '{format: 2, ranks: 2, steps: 2, platform.model: flat, platform.scale: 256, collective.kind: topka, collective.elements: 100000, collective.density: 0.1%, gradients.values: student-t, gradients.freedom: 0.4, workload.compute: {"distribution": "constant", "value": "1ms"}}'
sim_time_s: 0.0026689136777509046
messages: 4
messages_per_wall_s: 3914
smpirun: ''
finished: true
