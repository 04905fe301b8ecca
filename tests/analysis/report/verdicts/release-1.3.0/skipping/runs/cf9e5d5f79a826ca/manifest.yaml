run_id: 'cf9e5d5f79a826ca'
program: '1.3.0 (commit 8933da27)'
simgrid: '3.32'
machine: built-in
wall_s: 0.002
memory_bytes: 6803456
format: 2
data: 'none'
sim_time_s: 1.5991875471305153
messages: 48
messages_per_wall_s: 27552
smpirun: ''
finished: true
