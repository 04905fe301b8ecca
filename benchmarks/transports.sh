#!/bin/bash
# Measures the elapsed time of pcoll_sum() beside MPI_Allreduce on 2 ranks, over the transport that
# the launcher's options select. Each figure is from the median of REPEATS runs (default 3), in
# which the methods take turns. It needs two idle cores.
#
# Open MPI copies once with `--mca btl self,vader` alone, and MPICH with UCX_TLS=self,posix,cma. For
# TCP, use `--mca btl self,tcp --mca btl_tcp_if_include lo`, or UCX_TLS=self,tcp UCX_NET_DEVICES=lo.
# MPICH can hang in MPI_Finalize() over TCP, so give it a time limit.
#
# BASELINE names a directory with another build's libpcoll, which is then measured too. CASES
# replaces the list of RULE:KIB:BUCKETS:CALLS:DELAY_MS. With a delay, one rank is that late, and the
# time counts from its arrival; "waits" and "idle" are the percentages of a core that the other
# rank and the late rank's helper use until then.
set -euo pipefail
if [ $# -lt 2 ]; then
    echo "usage: $0 build/tests/library/transport_cost-MPI LAUNCHER [OPTION...]" >&2
    exit 2
fi
program=$1
launcher=("${@:2}")
repeats=${REPEATS:-3}
baseline=${BASELINE:-}
cases=${CASES:-sync:32768:1:11:0 solo:32768:1:11:0 sync:32768:64:11:0 \
    sync:1024:1:101:0 sync:32768:1:3:300}
if [ -n "$baseline" ] && [ ! -e "$baseline/libpcoll-${program##*-}.so.1" ]; then
    echo "$0: $baseline has no libpcoll-${program##*-}.so.1" >&2
    exit 2
fi

# compare RULE KIB BUCKETS CALLS DELAY_MS: prints one row.
compare() {
    local arguments=("$(($2 * 1024))" "${@:3}") runs='' method run
    for ((run = 0; run < repeats; run++)); do
        runs+="mpi $("${launcher[@]}" -n 2 "$program" mpi "${arguments[@]}")"$'\n'
        runs+="own $("${launcher[@]}" -n 2 "$program" "$1" "${arguments[@]}")"$'\n'
        [ -n "$baseline" ] || continue
        runs+="baseline $(LD_LIBRARY_PATH=$baseline${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH} \
            "${launcher[@]}" -n 2 "$program" "$1" "${arguments[@]}")"$'\n'
    done
    printf '%8s %6d %7d %5d' "$1" "$2" "$3" "$5"
    for method in mpi own ${baseline:+baseline}; do
        grep "^$method " <<< "$runs" | sort -n -k 2 | sed -n "$(((repeats + 1) / 2))p"
    done | awk -v delay="$5" '
        NR == 1 { mpi = $2; printf " %8.3f", mpi; next }
        { printf " %11.3f %6.2f %5s %5s", $2, $2 / mpi, delay ? $3 : "-", delay ? $4 : "-" }
        END { print "" }'
}

printf '%8s %6s %7s %5s %8s' rule KiB buckets delay 'MPI ms'
for method in libpcoll ${baseline:+baseline}; do
    printf ' %11s %6s %5s %5s' "$method ms" ratio waits idle
done
echo
for case in $cases; do
    IFS=: read -r -a fields <<< "$case"
    compare "${fields[@]}"
done
