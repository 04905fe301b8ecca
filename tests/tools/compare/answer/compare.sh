# Intervals of `pcollsim compare` hold the truth in 95 % of all comparisons: 400 of them with 5 seeds each,
# against the mean over 1,000 other seeds, which is 14 times as certain.
#
# If they cover 95 % exactly, the number that holds the truth has a standard deviation of 4.4: a false alarm
# is beyond 3.4 of them, 1 in 1,000 for each of the two rules. The seeds are fixed, so the test always gives the
# same answer.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

# gains SEED SEEDS: rule, gain and the ends of its interval.
gains() {
    cat > job.yaml << END
ranks: 4
seed: $1
collective: {kind: sync, bytes: 1MB}
workload: {compute: {distribution: lognormal, median: 100ms, sigma: 0.4}}
END
    "$pcollsim" compare job.yaml --rules solo,majority --seeds "$2" > out 2> err || {
        cat err
        exit 1
    }
    awk -F, 'NR > 2 && !/^sync/ { print $1, $2, $3, $4 }' compare.csv
}

gains 1000000 1000 > truth
for i in $(seq 400); do gains $((i * 10)) 5; done > found
awk 'NR == FNR { truth[$1] = $2; next }
    { n[$1]++; held[$1] += $3 <= truth[$1] && truth[$1] <= $4 }
    END { for (rule in n) { print rule ": " held[rule] " of " n[rule]
        if (held[rule] < 0.95 * n[rule] - 15 || held[rule] > 0.95 * n[rule] + 15) bad = 1 }
        exit bad || length(n) != 2 }' truth found || fail "an interval does not cover 95 %"
exit $failed
