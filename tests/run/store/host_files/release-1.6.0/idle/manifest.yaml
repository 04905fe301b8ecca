run_id: '823d247709cc143e'
program: '1.6.0 (commit 5f1af728)'
simgrid: '3.32'
machine: smpi
wall_s: 0.047
memory_bytes: 36839424
format: 2
data: '5f5c406d8aaf4d12'
stated: '{format: 2, ranks: 8, steps: 12, platform.model: flat, platform.slow_hosts: 0, platform.slow_factor: 2, platform.ranks_per_node: 6, platform.scale: 1, collective.kind: sync, collective.schedule: auto, collective.bytes: 1MiB, workload.compute: {distribution: lognormal, median: 10ms, sigma: 0.1}, output.trace: summary}'
sim_time_s: 0.14812473241075874
messages: 576
messages_per_wall_s: 12368
platform_file: '/tmp/study/release-1.6.0/net.xml'
smpirun: '/usr/lib/x86_64-linux-gnu/simgrid/smpimain /opt/pcollsim/libexec/pcollsim/pcollsim-rank --cfg=smpi/privatization:no --cfg=smpi/np:8 --cfg=smpi/hostfile:six.hosts --cfg=surf/precision:1e-9 --cfg=network/model:SMPI --log=root.thres:warning --cfg=smpi/simulate-computation:no --cfg=smpi/tmpdir:/tmp net.xml idle.yaml -o idle'
data_values: '41510dee456bd4f5'
content_id: 'bb0b5f3cc9bd6ebc'
data_files:
  - path: '/tmp/study/release-1.6.0/net.xml'
    relative: '../net.xml'
    sha256: 'ad6e05b3dc44e17281ce84d366487a9745fdf97f80e109a205b4c848bae9b6e5'
  - path: '/tmp/study/release-1.6.0/six.hosts'
    relative: '../six.hosts'
    sha256: 'bd47d7a9ff61e3f72125f73600585611bf09169862a21f85f539d042e45b1a35'
finished: true
