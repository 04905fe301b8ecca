#!/bin/bash
# Measures the processor time and memory of pcoll_sum() beside MPI_Allreduce on 2 ranks.
# Each figure is the median of REPEATS runs (default 3), in which the methods take turns.
set -euo pipefail
if [ $# -lt 2 ]; then
    echo "usage: $0 build/tests/library/library_cost-MPI LAUNCHER [OPTION...]" >&2
    exit 2
fi
program=$1
launcher=("${@:2}")
repeats=${REPEATS:-3}

# compare BYTES CALLS METHOD:BUCKETS...: prints a row for each, with its ratio to the first.
compare() {
    local bytes=$1 calls=$2 runs='' case run
    shift 2
    for ((run = 0; run < repeats; run++)); do
        for case in "$@"; do
            runs+="$case $("${launcher[@]}" -n 2 "$program" "${case%:*}" "$bytes" "${case#*:}" "$calls")"$'\n'
        done
    done
    for case in "$@"; do
        grep "^$case " <<< "$runs" | sort -n -k 2 | sed -n "$(((repeats + 1) / 2))p"
    done | awk -F '[: ]' -v bytes="$bytes" '
        NR == 1 { first = $3 / $2 }
        { printf "%10d %7s %8d %14.1f %6.2f %8s\n", bytes, $1, $2, $3 / $2, $3 / $2 / first,
              (bytes > 1e6 ? $4 : "") }'
}

printf '%10s %7s %8s %14s %6s %8s\n' bytes method buckets 'us per bucket' ratio vectors
compare 32000000 10 copies:1 mpi:1 sync:1 solo:1
compare 100000000 4 mpi:1 sync:1
compare 16384 10 sync:50 sync:1000
