run_id: 'aeb37438d0efe24c'
program: '1.6.0 (commit 5f1af728)'
simgrid: '3.32'
machine: smpi
wall_s: 0.132
memory_bytes: 39297024
format: 2
data: '6980cecb83403731'
sim_time_s: 0.12880768038918894
messages: 660
messages_per_wall_s: 5014
smpirun: 'env GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.mmap_threshold=200000:glibc.malloc.tcache_count=2000 /usr/bin/smpirun -np 8 -no-privatize -platform /tmp/study/release-1.6.0/net.xml -hostfile hosts.txt --cfg=smpi/simulate-computation:no --cfg=contexts/stack-size:256 --log=root.thres:warning --log=ker_engine.thres:info --log=smpi_kernel.thres:error --log=root.fmt:%m%n /opt/pcollsim/libexec/pcollsim/pcollsim-rank scenario.yaml -o result'
data_values: '5699d9336cacafa5'
content_id: '52de62b092823f80'
data_files:
  - path: '/tmp/study/release-1.6.0/net.xml'
    relative: '../net.xml'
    sha256: 'ad6e05b3dc44e17281ce84d366487a9745fdf97f80e109a205b4c848bae9b6e5'
  - path: '/tmp/study/release-1.6.0/one.hosts'
    relative: '../one.hosts'
    sha256: '0848ff8498d80cccfd90fcae177171422b08789e501c11166e6237050d3bb9d9'
finished: true
