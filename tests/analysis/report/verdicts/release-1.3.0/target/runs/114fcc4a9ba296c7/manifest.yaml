run_id: '114fcc4a9ba296c7'
program: '1.3.0 (commit 8933da27)'
simgrid: '3.32'
machine: built-in
wall_s: 0.002
memory_bytes: 7049216
format: 2
data: 'none'
sim_time_s: 0.18112932610323884
messages: 47
messages_per_wall_s: 19796
smpirun: ''
finished: true
