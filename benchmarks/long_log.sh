#!/bin/bash
# long_log.sh PCOLLSIM [RANKS [STEPS]]: the processor time and peak memory of `compare` on a long
# log, beside those of only importing it. The target is at most 8 times the time, in 2 GiB.
set -euo pipefail
pcollsim=$(realpath "$(command -v "${1:?usage: long_log.sh PCOLLSIM [RANKS [STEPS]]}")")
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"

awk -v ranks="${2:-1024}" -v steps="${3:-10000}" 'BEGIN { srand(1); print "rank,step,seconds"
    for (step = 0; step < steps; step++)
        for (rank = 0; rank < ranks; rank++)
            printf "%d,%d,%.5f\n", rank, step, 0.4 - 0.03 * log(1 - rand()) + 2 * (rand() < 1e-5) }' > log.csv

# measure EXIT_CODE COMMAND...: prints seconds and MiB.
measure() {
    python3 -c 'import resource, subprocess, sys
assert subprocess.run(sys.argv[2:], capture_output=True).returncode == int(sys.argv[1])
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print(used.ru_utime + used.ru_stime, used.ru_maxrss / 1024)' "$@"
}
# A job of one rank is refused right after the import. `workload import` would also write a trace.
import=$(measure 2 "$pcollsim" compare log.csv --ranks 1)
compare=$(measure 0 "$pcollsim" compare log.csv)
echo "$import $compare" |
    awk '{ printf "import %.1f s, %.0f MiB; compare %.1f s, %.0f MiB: %.1f times\n", $1, $2, $3, $4, $3 / $1 }'
