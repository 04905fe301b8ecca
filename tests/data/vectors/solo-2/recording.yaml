format: 1
source: libpcoll
rule: "solo sync_period=32"
ranks: 2
gradient_bytes: 256
gradient_bits: 32
warmup_steps: 0
hosts: 2
hosts_digest: "15d14ee28bf847ec"
backend: smpi
simgrid_options: "smpi/privatization:1 smpi/np:2 smpi/hostfile:hosts.txt surf/precision:1e-9 network/model:SMPI smpi/tmpdir:/tmp"
platform: "net.xml"
platform_digest: "99e9ffa8dbd4bfea"
program: "library_habits-smpi"
buckets: 1
schedule: auto
seed: 0
run: 517880487
launch: "06376fdda1d9d3f9/346949151"
backward_share: 0.0000
closed: true
