run_id: '71690dc27d9f1093'
program: '1.3.0 (commit 8933da27)'
simgrid: '3.32'
machine: built-in
wall_s: 0.002
memory_bytes: 6656000
format: 2
data: 'none'
sim_time_s: 0.6989079432345687
messages: 49
messages_per_wall_s: 26755
smpirun: ''
finished: true
