run_id: '9e67c3b64b2f5ac8'
program: '1.6.0 (commit 5f1af728)'
simgrid: '3.32'
machine: smpi
wall_s: 0.047
memory_bytes: 36929536
format: 2
data: '5f5c406d8aaf4d12'
stated: '{format: 2, ranks: 8, steps: 12, platform.preset: summit-like, collective.kind: sync, collective.schedule: two-level, collective.bytes: 1MiB, workload.compute: {distribution: lognormal, median: 10ms, sigma: 0.1}, output.trace: summary}'
sim_time_s: 0.14812473241075874
messages: 576
messages_per_wall_s: 12285
platform_file: '/tmp/study/release-1.6.0/net.xml'
smpirun: '/usr/lib/x86_64-linux-gnu/simgrid/smpimain /opt/pcollsim/libexec/pcollsim/pcollsim-rank --cfg=smpi/privatization:no --cfg=smpi/np:8 --cfg=smpi/hostfile:six.hosts --cfg=surf/precision:1e-9 --cfg=network/model:SMPI --log=root.thres:warning --cfg=smpi/simulate-computation:no --cfg=smpi/tmpdir:/tmp net.xml preset.yaml -o preset'
data_values: '41510dee456bd4f5'
content_id: 'bf84f0c07502f16c'
data_files:
  - path: '/tmp/study/release-1.6.0/net.xml'
    relative: '../net.xml'
    sha256: 'ad6e05b3dc44e17281ce84d366487a9745fdf97f80e109a205b4c848bae9b6e5'
  - path: '/tmp/study/release-1.6.0/six.hosts'
    relative: '../six.hosts'
    sha256: 'bd47d7a9ff61e3f72125f73600585611bf09169862a21f85f539d042e45b1a35'
finished: true
