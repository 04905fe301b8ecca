run_id: 'dd34cdf4c48fbfc0'
program: '1.7.4 (commit 05660330)'
simgrid: '3.32'
machine: built-in
wall_s: 0.007
memory_bytes: 6782976
format: 2
data: 'none'
stated: '{format: 2, ranks: 6, steps: 6, barrier: true, platform.model: flat, collective.kind: quorum, collective.drawn: 6, collective.arrivals: 4, collective.bytes: 64KiB, collective.buckets: 4, collective.overlap: true, workload.compute: {distribution: lognormal, median: 100ms, sigma: 0.3}}'
sim_time_s: 0.8121544692935729
messages: 546
messages_per_wall_s: 75248
smpirun: ''
finished: true
