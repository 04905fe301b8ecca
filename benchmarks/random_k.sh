#!/usr/bin/env bash
# Processor time of the random-k delay model against the number of ranks, for 20 steps with a tenth
# of the ranks delayed. Several programs are measured side by side:
#
#   benchmarks/random_k.sh build/pcollsim [OTHER_BUILD/pcollsim]
set -eu
TIMEFORMAT=%U
echo "program,ranks,cpu_s"
for ranks in ${RANKS:-2048 8192}; do
    for program; do
        model="{distribution: random-k, k: $((ranks / 10)), value: 1ms}"
        printf '%s,%s,' "$program" "$ranks"
        { time "$program" workload "$model" --ranks "$ranks" --samples $((20 * ranks)) > /dev/null; } 2>&1
    done
done
