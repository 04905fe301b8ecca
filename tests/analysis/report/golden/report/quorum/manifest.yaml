run_id: 'd6f31c9569a3b764'
program: '0.1.0'
simgrid: '3.32'
sim_time_s: 0.016670286668574525
wall_s: 0.1
messages: 183
memory_bytes: 1000000
finished: true
