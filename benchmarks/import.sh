#!/bin/bash
# Usage: benchmarks/import.sh PCOLLSIM [OTHER_PCOLLSIM]
#
# Measures the processor time and peak memory of importing logs of 1,024 ranks, side by side for
# each given program. Only one rank is written out, so that the figures are those of reading.
set -euo pipefail
if [ $# -eq 0 ]; then
    echo "usage: $0 PCOLLSIM [OTHER_PCOLLSIM]" >&2
    exit 2
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

measure() {
    python3 -c 'import resource, subprocess, sys
subprocess.run(sys.argv[1:], check=True, capture_output=True)
use = resource.getrusage(resource.RUSAGE_CHILDREN)
print(f"{use.ru_utime + use.ru_stime:6.2f} s {use.ru_maxrss * 1024 / 1e6:5.0f} MB  {sys.argv[1]}")
' "$@"
}

for log in "1000 6" "10000 6" "10000 16"; do
    read -r steps digits <<< "$log"
    awk -v steps="$steps" -v format="%.${digits}f" 'BEGIN {
        srand(1)
        for (i = 0; i < 100000; i++) times[i] = sprintf(format, 0.4 + rand() / 10)
        print "rank,step,seconds"
        for (step = 0; step < steps; step++)
            for (rank = 0; rank < 1024; rank++)
                printf "%d,%d,%s\n", rank, step, times[int(rand() * 100000)]
    }' > "$work/log.csv"
    echo "$steps steps, $digits decimals:"
    for program in "$@"; do
        measure "$program" workload import "$work/log.csv" --only-ranks 0
    done
done
