run_id: '4cff76705e59408b'
program: '1.1.0'
simgrid: '3.32'
machine: smpi
wall_s: 0.023
memory_bytes: 61693952
format: 2
data: '03b4506eaa0cf745'
sim_time_s: 0.18293509560585905
messages: 152
messages_per_wall_s: 6755
platform_file: '/tmp/study/release-1.1.0/net.xml'
smpirun: '/usr/lib/x86_64-linux-gnu/simgrid/smpimain /opt/pcollsim/pcollsim-rank-1.1.0 --cfg=smpi/privatization:no --cfg=smpi/np:4 --cfg=smpi/hostfile:smpitmp-hostf5TJB2W --cfg=surf/precision:1e-9 --cfg=network/model:SMPI --log=root.thres:warning --cfg=smpi/tmpdir:/tmp net.xml ../job.yaml --set collective.kind=solo -o packed-solo'
finished: true
