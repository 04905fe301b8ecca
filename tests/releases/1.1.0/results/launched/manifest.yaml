run_id: 'f7773e6427e50672'
program: '1.1.0'
simgrid: '3.32'
machine: smpi
wall_s: 0.009
memory_bytes: 37634048
format: 2
data: 'none'
sim_time_s: 1.444346671990591
messages: 128
messages_per_wall_s: 14562
platform_file: '/tmp/study/net.xml'
smpirun: '/usr/lib/x86_64-linux-gnu/simgrid/smpimain ./pcollsim-rank --cfg=smpi/privatization:no --cfg=smpi/np:4 --cfg=smpi/hostfile:hosts --cfg=surf/precision:1e-9 --cfg=network/model:SMPI --cfg=smpi/bw-factor:0:0.1 --log=root.thres:warning --cfg=smpi/tmpdir:/tmp net.xml launched.yaml -o results/launched'
finished: true
