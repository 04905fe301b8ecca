run_id: '43c30b099a6cec48'
program: '1.1.0'
simgrid: '3.32'
machine: smpi
wall_s: 0.084
memory_bytes: 37154816
format: 2
data: 'none'
sim_time_s: 1.0527331266175421
messages: 117
messages_per_wall_s: 1395
smpirun: 'env GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.mmap_threshold=200000:glibc.malloc.tcache_count=2000 /usr/bin/smpirun -np 4 -no-privatize -platform platform.xml -hostfile hosts.txt --cfg=smpi/simulate-computation:no --cfg=contexts/stack-size:256 --log=root.thres:warning --log=ker_engine.thres:info --log=smpi_kernel.thres:error --log=root.fmt:%m%n /tmp/study/pcollsim-rank scenario.yaml -o result'
finished: true
