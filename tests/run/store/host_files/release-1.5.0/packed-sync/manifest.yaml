run_id: '9a98b0f1a85f0327'
program: '1.5.0 (commit 0a3d7c41)'
simgrid: '3.32'
machine: smpi
wall_s: 0.010
memory_bytes: 40722432
format: 2
data: 'f72dd03dbcb3eac8'
stated: '{format: 1, ranks: 4, steps: 8, platform.model: flat, platform.links: 10gbe, collective.kind: sync, collective.bytes: 8MiB, workload.compute: {distribution: lognormal, median: 20ms, sigma: 0.3}, output.trace: summary}'
sim_time_s: 0.2278270057209913
messages: 128
messages_per_wall_s: 12290
platform_file: '/tmp/study/release-1.5.0/net.xml'
smpirun: '/usr/lib/x86_64-linux-gnu/simgrid/smpimain /opt/pcollsim/libexec/pcollsim/pcollsim-rank --cfg=smpi/privatization:no --cfg=smpi/np:4 --cfg=smpi/hostfile:smpitmp-hostfy2LM7v --cfg=surf/precision:1e-9 --cfg=network/model:SMPI --log=root.thres:warning --cfg=smpi/tmpdir:/tmp net.xml ../job.yaml --set collective.kind=sync -o packed-sync'
data_values: 'f72dd03dbcb3eac8'
content_id: 'bd997342efc27988'
data_files:
  - path: '/tmp/study/release-1.5.0/net.xml'
    relative: '../net.xml'
    sha256: '486a5a3bf361df585886da55abf9e4addb46f2403056dabc55cfbfe876b0a61b'
  - path: '/tmp/study/release-1.5.0/packed-sync/hosts.txt'
    relative: 'hosts.txt'
    sha256: ''
finished: true
