run_id: 'ac787885401a39b9'
program: '1.7.5'
simgrid: '3.32'
machine: built-in
wall_s: 0.006
memory_bytes: 7856128
format: 2
data: '36b05695eeb4b544'
stated: '{format: 2, ranks: 16, steps: 12, collective.kind: sync, collective.bytes: 64KiB, workload.compute: ~, output.trace: summary}'
sim_time_s: 4.248639018839602
messages: 1536
messages_per_wall_s: 252097
smpirun: ''
data_values: '58a00ecf090df28d'
content_id: '056fd4a029c02d90'
data_files:
  - path: '/srv/study/pauses.csv'
    relative: '../../pauses.csv'
    sha256: '1ffc68a05d80e722ae630bc3f2db6f74ddecbbaaf1012c7643435ab4f802aacf'
finished: true
