#!/usr/bin/env bash
# Processor time for reading and checking a table of the ring, beside that for simulating ten rounds
# of the built-in ring and of the table. Each figure is the median of three runs.
#
#   benchmarks/schedule_table.sh build/pcollsim
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
TIMEFORMAT='%U %S'

median_s() {
    for _ in 1 2 3; do
        { time "$@" &> "$work/log"; } 2>&1 || { cat "$work/log" >&2 && exit 1; }
    done | awk '{ print $1 + $2 }' | sort -g | sed -n 2p
}

echo "ranks,rows,check_s,ten_rounds_s,ratio,check_and_ten_rounds_of_table_s"
for ranks in ${RANKS:-512}; do
    "$1" schedule ring --ranks "$ranks" > "$work/ring.csv"
    echo "{ranks: $ranks, steps: 10, collective: {kind: sync, bytes: 16MiB}}" > "$work/job.yaml"
    check_s=$(median_s "$1" schedule "$work/ring.csv" --ranks "$ranks")
    rounds_s=$(median_s "$1" run "$work/job.yaml" -o "$work/result" --force --set collective.schedule=ring)
    table_s=$(median_s "$1" run "$work/job.yaml" -o "$work/result" --force --set "collective.schedule_file=$work/ring.csv")
    ratio=$(awk -v a="$check_s" -v b="$rounds_s" 'BEGIN { printf "%.2f", a / b }')
    echo "$ranks,$(($(wc -l < "$work/ring.csv") - 1)),$check_s,$rounds_s,$ratio,$table_s"
done
