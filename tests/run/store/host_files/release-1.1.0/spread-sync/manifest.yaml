run_id: 'c79f5666e7cb302d'
program: '1.1.0'
simgrid: '3.32'
machine: smpi
wall_s: 0.012
memory_bytes: 52494336
format: 2
data: '03b4506eaa0cf745'
sim_time_s: 0.28131895561299974
messages: 128
messages_per_wall_s: 10978
platform_file: '/tmp/study/release-1.1.0/net.xml'
smpirun: '/usr/lib/x86_64-linux-gnu/simgrid/smpimain /opt/pcollsim/pcollsim-rank-1.1.0 --cfg=smpi/privatization:no --cfg=smpi/np:4 --cfg=smpi/hostfile:smpitmp-hostfIGqOHC --cfg=surf/precision:1e-9 --cfg=network/model:SMPI --log=root.thres:warning --cfg=smpi/tmpdir:/tmp net.xml ../job.yaml --set collective.kind=sync -o spread-sync'
finished: true
