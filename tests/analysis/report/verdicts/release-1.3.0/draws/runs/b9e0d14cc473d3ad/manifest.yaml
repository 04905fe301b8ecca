run_id: 'b9e0d14cc473d3ad'
program: '1.3.0 (commit 8933da27)'
simgrid: '3.32'
machine: built-in
wall_s: 0.002
memory_bytes: 6787072
format: 2
data: 'none'
sim_time_s: 0.8021159173835023
messages: 24
messages_per_wall_s: 14722
smpirun: ''
finished: true
