run_id: 'b27f38f504d13be7'
program: '0.1.0'
simgrid: '3.32'
sim_time_s: 0.0086105454289428143
wall_s: 0.1
messages: 66
memory_bytes: 1000000
finished: true
