#!/usr/bin/env bash
# Processor time of a large case beside that of a small one, as the median of three runs each:
# sweeps on a trace of 300,000 rows, and a `shared` model on more ranks and on more steps.
#
#   benchmarks/delays.sh build/pcollsim
set -euo pipefail
program=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
TIMEFORMAT='%U %S'

median_s() {
    for _ in 1 2 3; do
        rm -rf "$work/result"
        { time "$program" "$@" &> "$work/log"; } 2>&1 || { cat "$work/log" >&2 && exit 1; }
    done | awk '{ print $1 + $2 }' | sort -g | sed -n 2p
}

# sweep_s RUNS
sweep_s() {
    echo "{scenario: {ranks: 60, steps: 4, collective: {kind: sync, bytes: 4KB},
        workload: {compute: {distribution: trace, file: trace.csv}}},
        vary: {collective.kind: [sync, majority]}, repeat: $(($1 / 2))}" > "$work/sweep.yaml"
    median_s sweep "$work/sweep.yaml" -o "$work/result"
}

# shared_s RANKS STEPS
shared_s() {
    median_s workload '{distribution: shared, ranks: all, steps: 4, of: {distribution: correlated,
        correlation: 0.9, of: {distribution: exponential, mean: 1ms}}}' --ranks "$1" --samples $(($1 * $2))
}

# row CASE SMALL_S LARGE_S
row() {
    awk -v name="$1" -v a="$2" -v b="$3" 'BEGIN { printf "%s,%s,%s,%.2f\n", name, a, b, b / a }'
}

awk 'BEGIN {
    print "rank,step,seconds"
    for (i = 0; i < 300000; i++) printf "%d,%d,%.6f\n", i % 60, i / 60, 0.1 + 0.05 * rand()
}' > "$work/trace.csv"
echo "case,small_s,large_s,ratio"
row "24 runs against 2" "$(sweep_s 2)" "$(sweep_s 24)"
small_s=$(shared_s 512 1024)
row "shared on 4 times the ranks" "$small_s" "$(shared_s 2048 1024)"
row "shared on 4 times the steps" "$small_s" "$(shared_s 512 4096)"
