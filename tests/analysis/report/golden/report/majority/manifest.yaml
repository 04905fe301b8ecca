run_id: '8a4cbe3c0e125850'
program: '0.1.0'
simgrid: '3.32'
sim_time_s: 0.29507110361166566
wall_s: 0.1
messages: 662
memory_bytes: 1000000
finished: true
