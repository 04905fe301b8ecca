run_id: '9abaec6311233657'
program: '2.1.0 (commit 189b1fa9)'
simgrid: '3.32'
machine: built-in
wall_s: 0.002
memory_bytes: 7745536
format: 2
data: 'none'
stated: '{format: 2, ranks: 4, steps: 8, collective.kind: solo, collective.bytes: 64KiB, collective.max_staleness: 1, workload.compute: {distribution: lognormal, median: 10ms, sigma: 0.5, max: 15ms}, workload.delay: {distribution: where, ranks: last, every: 2, of: {"distribution": "constant", "value": "20ms"}}}'
sim_time_s: 0.15285792361484868
messages: 152
messages_per_wall_s: 94686
smpirun: ''
finished: true
