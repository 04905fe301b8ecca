#!/bin/bash
# Measures what PCOLL_RECORD adds to a step of 10 ms on 2 ranks (target: under 2 %), and the peak
# memory against the number of steps. A time is the median of REPEATS runs (default 5) of 300 steps,
# in which both variants take turns. The recordings go to TMPDIR.
set -euo pipefail
if [ $# -lt 2 ]; then
    echo "usage: $0 build/tests/library/recording_cost-MPI LAUNCHER [OPTION...]" >&2
    exit 2
fi
program=$1
launcher=("${@:2}")
repeats=${REPEATS:-5}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# measure RULE DIRECTORY STEPS MICROSECONDS
measure() {
    RULE=$1 PCOLL_RECORD=$2 "${launcher[@]}" -n 2 "$program" "$3" "$4"
}

median() {
    sort -n "$1" | sed -n "$(((repeats + 1) / 2))s/ .*//p"
}

printf '%-10s %12s %12s %9s\n' rule 'plain us' 'recorded us' overhead
for rule in sync majority; do
    for ((run = 0; run < repeats; run++)); do
        measure $rule '' 300 10000 >> "$work/$rule.plain"
        measure $rule "$work/r" 300 10000 >> "$work/$rule.recorded"
    done
    echo "$rule $(median "$work/$rule.plain") $(median "$work/$rule.recorded")" |
        awk '{ printf "%-10s %12.1f %12.1f %7.2f %%\n", $1, $2, $3, 100 * ($3 / $2 - 1) }'
done

printf '\n%-10s %12s %12s\n' steps 'plain KiB' 'recorded KiB'
for steps in 1000 10000 100000; do
    plain=$(measure solo '' $steps 0)
    recorded=$(measure solo "$work/r" $steps 0)
    printf '%-10d %12d %12d\n' $steps "${plain#* }" "${recorded#* }"
done
