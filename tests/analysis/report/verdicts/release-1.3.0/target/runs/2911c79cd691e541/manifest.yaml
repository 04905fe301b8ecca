run_id: '2911c79cd691e541'
program: '1.3.0 (commit 8933da27)'
simgrid: '3.32'
machine: built-in
wall_s: 0.002
memory_bytes: 7049216
format: 2
data: 'none'
sim_time_s: 0.04916877021135546
messages: 10
messages_per_wall_s: 4877
smpirun: ''
finished: true
