#!/usr/bin/env bash
# Processor time of `report` against the number of settings, and on 100 seeds of 30 settings.
# Several programs are measured side by side, on tables that the first one writes:
#
#   benchmarks/report.sh build/pcollsim [OTHER_BUILD/pcollsim]
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
TIMEFORMAT='%U %S'

# sweep PROGRAM NAME SIZES KINDS SEEDS
sweep() {
    cat > "$work/$2.yaml" << END
scenario:
  ranks: 4
  steps: 4
  platform: {model: flat}
  workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.3}}
vary:
  collective.kind: [$4]
  collective.bytes: {from: 4096, to: $((4096 * $3)), step: 4096}
repeat: $5
END
    "$1" sweep "$work/$2.yaml" -o "$work/$2" --quiet
    mv "$work/$2/results.csv" "$work/$2.csv"
}

sweep "$1" 1000-settings 500 'sync, solo' 1
sweep "$1" 10000-settings 5000 'sync, solo' 1
sweep "$1" 100-seeds 10 'sync, solo, majority' 100
echo "program,table,format,median_cpu_s"
for table in 1000-settings 10000-settings 100-seeds; do
    for format in ${FORMATS:-table csv}; do
        for program; do
            printf '%s,%s,%s,' "$program" "$table" "$format"
            for _ in 1 2 3; do
                { time "$program" report "$work/$table.csv" --format "$format" &> /dev/null; } 2>&1
            done | awk '{ print $1 + $2 }' | sort -g | sed -n 2p
        done
    done
done
