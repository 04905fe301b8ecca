run_id: '86fdc87b906a39a8'
program: '1.1.0'
simgrid: '3.32'
machine: smpi
wall_s: 0.023
memory_bytes: 65888256
format: 2
data: '03b4506eaa0cf745'
sim_time_s: 0.1993309853071315
messages: 152
messages_per_wall_s: 6616
platform_file: '/tmp/study/release-1.1.0/net.xml'
smpirun: '/usr/lib/x86_64-linux-gnu/simgrid/smpimain /opt/pcollsim/pcollsim-rank-1.1.0 --cfg=smpi/privatization:no --cfg=smpi/np:4 --cfg=smpi/hostfile:smpitmp-hostfmVh3DA --cfg=surf/precision:1e-9 --cfg=network/model:SMPI --log=root.thres:warning --cfg=smpi/tmpdir:/tmp net.xml ../job.yaml --set collective.kind=solo -o spread-solo'
finished: true
