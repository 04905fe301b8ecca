run_id: '83dee6c131f1c999'
program: '1.5.0 (commit 0a3d7c41)'
simgrid: '3.32'
machine: smpi
wall_s: 0.022
memory_bytes: 41414656
format: 2
data: 'f72dd03dbcb3eac8'
stated: '{format: 1, ranks: 4, steps: 8, platform.model: flat, platform.links: 10gbe, collective.kind: solo, collective.bytes: 8MiB, workload.compute: {distribution: lognormal, median: 20ms, sigma: 0.3}, output.trace: summary}'
sim_time_s: 0.1993309853071315
messages: 152
messages_per_wall_s: 6990
platform_file: '/tmp/study/release-1.5.0/net.xml'
smpirun: '/usr/lib/x86_64-linux-gnu/simgrid/smpimain /opt/pcollsim/libexec/pcollsim/pcollsim-rank --cfg=smpi/privatization:no --cfg=smpi/np:4 --cfg=smpi/hostfile:smpitmp-hostfQe3TG7 --cfg=surf/precision:1e-9 --cfg=network/model:SMPI --log=root.thres:warning --cfg=smpi/tmpdir:/tmp net.xml ../job.yaml --set collective.kind=solo -o spread-solo'
data_values: 'f72dd03dbcb3eac8'
content_id: 'e77d504385fff4e6'
data_files:
  - path: '/tmp/study/release-1.5.0/net.xml'
    relative: '../net.xml'
    sha256: '486a5a3bf361df585886da55abf9e4addb46f2403056dabc55cfbfe876b0a61b'
  - path: '/tmp/study/release-1.5.0/spread-solo/hosts.txt'
    relative: 'hosts.txt'
    sha256: ''
finished: true
