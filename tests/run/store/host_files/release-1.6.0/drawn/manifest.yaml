run_id: 'e1583a6b2e0d739b'
program: '1.6.0 (commit 5f1af728)'
simgrid: '3.32'
machine: smpi
wall_s: 0.048
memory_bytes: 36478976
format: 2
data: '6980cecb83403731'
stated: '{format: 2, ranks: 8, steps: 12, platform.model: flat, platform.slow_hosts: 1, platform.slow_factor: 3.0, collective.kind: sync, collective.schedule: auto, collective.bytes: 1MiB, workload.compute: {distribution: lognormal, median: 10ms, sigma: 0.1}, output.trace: summary}'
sim_time_s: 0.3779540031025891
messages: 576
messages_per_wall_s: 11970
platform_file: '/tmp/study/release-1.6.0/net.xml'
smpirun: '/usr/lib/x86_64-linux-gnu/simgrid/smpimain /opt/pcollsim/libexec/pcollsim/pcollsim-rank --cfg=smpi/privatization:no --cfg=smpi/np:8 --cfg=smpi/hostfile:one.hosts --cfg=surf/precision:1e-9 --cfg=network/model:SMPI --log=root.thres:warning --cfg=smpi/simulate-computation:no --cfg=smpi/tmpdir:/tmp net.xml drawn.yaml -o drawn'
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
