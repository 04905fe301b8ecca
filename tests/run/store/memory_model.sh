# The estimate is within a factor of 1.5 of the peak memory, on runs of each family above 100 MiB.
set -eu
bash "$PCS_SOURCE/benchmarks/estimate.sh" "$PCS_BUILD/pcollsim" > table
cat table
awk 'NR > 1 && ($2 < 100 || $1 > 1.5 * $2 || $2 > 1.5 * $1) { print "FAILED:", $0; bad = 1 }
    END { exit bad || NR < 20 }' table
