#!/usr/bin/env bash
# Compares the memory that `pcollsim run --estimate` predicts with the peak resident memory.
# Usage: benchmarks/estimate.sh [PCOLLSIM]
set -eu
pcollsim=${1:-pcollsim}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat > "$work/s.yaml" << 'END'
ranks: 64
steps: 3
collective: {kind: solo, bytes: 64KiB}
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.2}}
END

# measure MACHINE KEY=VALUE...
measure() {
    local settings=("${@:2}") estimated measured
    local run=("$pcollsim" run "$work/s.yaml" --machine "$1" "${settings[@]/#/--set=}")
    estimated=$("${run[@]}" --estimate | awk '$1 == "all" { print $2 }')
    "${run[@]}" -q -o "$work/result" --force > /dev/null
    measured=$(awk '$1 == "memory_bytes:" { print $2 / 2^20 }' "$work/result/manifest.yaml")
    awk -v e="$estimated" -v m="$measured" -v run="$*" \
        'BEGIN { printf "%13.1f %12.1f %6.2f  %s\n", e, m, e / m, run }'
}

echo 'estimated_MiB measured_MiB  ratio  run'
measure built-in ranks=30000 collective.{kind=majority,bytes=256} platform.{model=fat-tree,levels=3}
measure built-in ranks=40000 steps=2 platform.model=fat-tree platform.levels=3
measure built-in ranks=40000 steps=2 collective.kind=pipe-sgd
measure built-in ranks=32768 collective.{kind=sync,bytes=1GB} platform.preset=h100-ndr
measure built-in ranks=12000 collective.kind=backup-workers platform.model=fat-tree
measure built-in ranks=12000 collective.kind=sync barrier=true
measure built-in ranks=6000 steps=2 collective.{kind=parameter-server,servers=32}
measure built-in ranks=256 collective.{kind=dense-ovlp,buckets=120,in_turn=true}
measure built-in ranks=2048 steps=500 collective.kind=diloco output.trace=rounds
measure built-in ranks=8192 collective.{kind=wagma,group=4}
measure built-in ranks=16384 steps=4 collective.{kind=hierarchical-sgd,levels=2x8/4xall,bytes=64}
measure built-in ranks=3500 steps=2 collective.{kind=d-psgd,blocks=161}
measure built-in ranks=8192 steps=16 collective.kind=sgp
measure built-in ranks=32 collective.{kind=d-psgd,payload=real,bytes=2MB}
measure built-in ranks=24 collective.{kind=backup-workers,payload=real,bytes=2MB}
measure built-in ranks=16 steps=40000 collective.bytes=8 output.trace=summary \
    'workload.delay={distribution: linear-skew, step: 9ms}'
for kind in topka gaussiank topkdsa gtopk oktopk; do
    measure built-in ranks=48 steps=4 gradients.values=laplace collective.{kind=$kind,bytes=10MB}
done
measure built-in ranks=32 collective.{kind=majority,sparse=topka,late=replace,bytes=8MB,density=3%}
for kind in sync topka oktopk; do
    measure built-in ranks=16 steps=6 "collective={kind: $kind}" \
        train.{model=perceptron,hidden=1200,points=256,batch=32,eval_points=16,momentum=0.9}
done
measure rounds ranks=500 steps=300 collective.{kind=quorum,arrivals=80%,buckets=8,in_turn=true}
measure rounds ranks=100000 steps=48 collective.kind=local-sgd platform.preset=a100-hdr output.trace=rounds
measure rounds ranks=8192 steps=128 collective.{kind=hierarchical-sgd,levels=2x8/4xall}
measure smpi ranks=1024 collective.bytes=64
measure smpi ranks=40 collective.{kind=topka,bytes=1MB}
