run_id: 'e1583a6b2e0d739b'
program: '1.6.0 (commit 5f1af728)'
simgrid: '3.32'
machine: smpi
scale: 4  # messages this many times shorter on a network as much slower
wall_s: 0.046
memory_bytes: 37441536
format: 2
data: '6980cecb83403731'
stated: '{format: 2, ranks: 8, steps: 12, platform.model: flat, platform.slow_host_names: node-2, platform.slow_factor: 2, platform.scale: 4, collective.kind: sync, collective.schedule: auto, collective.bytes: 1MiB, workload.compute: {distribution: lognormal, median: 10ms, sigma: 0.1}, output.trace: summary}'
sim_time_s: 0.24504025059642112
messages: 576
messages_per_wall_s: 12597
platform_file: '/tmp/study/release-1.6.0/net.xml'
smpirun: '/usr/lib/x86_64-linux-gnu/simgrid/smpimain /opt/pcollsim/libexec/pcollsim/pcollsim-rank --cfg=smpi/privatization:no --cfg=smpi/np:8 --cfg=smpi/hostfile:one.hosts --cfg=surf/precision:1e-9 --cfg=network/model:SMPI --log=root.thres:warning --cfg=smpi/simulate-computation:no --cfg=smpi/tmpdir:/tmp net.xml named.yaml -o named'
data_values: '5699d9336cacafa5'
content_id: 'a7e57eecdad5ebdf'
data_files:
  - path: '/tmp/study/release-1.6.0/net.xml'
    relative: '../net.xml'
    sha256: 'ad6e05b3dc44e17281ce84d366487a9745fdf97f80e109a205b4c848bae9b6e5'
  - path: '/tmp/study/release-1.6.0/one.hosts'
    relative: '../one.hosts'
    sha256: '0848ff8498d80cccfd90fcae177171422b08789e501c11166e6237050d3bb9d9'
finished: true
