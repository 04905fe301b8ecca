run_id: 'f31b0e011934f8e2'
program: '1.7.5'
simgrid: '3.32'
machine: built-in
wall_s: 0.001
memory_bytes: 8343552
format: 2
data: '36b05695eeb4b544'
stated: '{format: 2, ranks: 16, steps: 192, collective.kind: parameter-server, collective.bytes: 64KiB, workload.compute: ~, workload.delay: {distribution: normal, mean: 1ms, sd: 1ms}, output.trace: summary}'
sim_time_s: 2.247002313773361
messages: 414
messages_per_wall_s: 349217
smpirun: ''
data_values: '58a00ecf090df28d'
content_id: '3c6b82dff380faa6'
data_files:
  - path: '/srv/study/pauses.csv'
    relative: '../../../pauses.csv'
    sha256: '1ffc68a05d80e722ae630bc3f2db6f74ddecbbaaf1012c7643435ab4f802aacf'
finished: true
