#!/usr/bin/env bash
# Compares the memory that `pcollsim run --estimate` predicts with the peak resident memory.
# Usage: benchmarks/estimate.sh [PCOLLSIM]
set -eu
pcollsim=${1:-pcollsim}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat > "$work/s.yaml" << 'END'
format: 1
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
measure built-in ranks=8
measure built-in ranks=4096
measure built-in ranks=4096 collective.kind=sync
measure built-in ranks=256 collective.buckets=32
measure built-in ranks=8 steps=20000 collective.bytes=64
measure built-in collective.payload=real collective.bytes=256KiB
measure built-in ranks=16 collective.kind=oktopk collective.bytes=4MiB
measure smpi ranks=8
measure smpi ranks=512 collective.bytes=64
measure rounds ranks=4096 steps=100
