run_id: '62e086e7164cfa35'
program: '1.3.0 (commit 8933da27)'
simgrid: '3.32'
machine: built-in
wall_s: 0.002
memory_bytes: 6803456
format: 2
data: 'none'
sim_time_s: 1.603631030457836
messages: 24
messages_per_wall_s: 12925
smpirun: ''
finished: true
