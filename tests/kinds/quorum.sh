# Participation of quorum allreduce: ranks whose call is made when the round starts, against the
# closed forms for k of m drawn ranks: mean k(P+1)/(m+1), within 3 standard errors of the mean of so many
# rounds, and variance k(m+1-k)(P+1)(P-m) / ((m+1)^2 (m+2)), within 3 standard errors of the sample
# variance. Rounds are independent because the draws are. The law's moments are known, so the errors are
# computed from them: an estimate from a few hundred rounds would be in error itself. For m = P they are 0.
#
# False alarms: 24 comparisons at 3 standard errors each: 6 % of all seeds fail at least one. The seed
# is fixed, so the test always gives the same answer.
#
# PCS_QUORUM_ROUNDS=2000 makes it longer and sharper.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
rounds=${PCS_QUORUM_ROUNDS:-400}
cat > quorum.yaml << END
name: quorum
ranks: 32
steps: $rounds
collective: {kind: quorum, drawn: 1, arrivals: 1, bytes: 64}
workload:
  compute: {distribution: lognormal, median: 1000s, sigma: 0.5}
costs: {preset: ideal}
END

# check P K M. A round starts microseconds after the k-th arrival; so steps are long, or now and then
# another rank would be quicker.
check() {
    call 0 run quorum.yaml --set ranks="$1" --set collective.arrivals="$2" \
        --set collective.drawn="$3" -o run
    awk -F, -v p="$1" -v k="$2" -v m="$3" '
        function choose(n, k,  c, i) { c = 1; for (i = 1; i <= k; i++) c *= (n - k + i) / i; return c }
        NR == FNR { if (FNR > 1) { start[$1] = $4; fresh += $6 }; next }
        FNR > 1 && $5 <= start[$2] { arrived[$2]++ }
        END {
            expected = k * (p + 1) / (m + 1)
            law = k * (m + 1 - k) * (p + 1) * (p - m) / ((m + 1) ^ 2 * (m + 2))
            for (r in start) { n++; s += arrived[r] }
            mean = s / n
            for (r in start) q += (arrived[r] - mean) ^ 2
            variance = q / (n - 1)
            for (a = k; a <= p - m + k; a++)
                fourth += choose(a - 1, k - 1) * choose(p - a, m - k) / choose(p, m) * (a - expected) ^ 4
            error = sqrt(law / n); of_variance = sqrt((fourth - law ^ 2 * (n - 3) / (n - 1)) / n)
            good = (mean - expected) ^ 2 <= 9 * error ^ 2 && (variance - law) ^ 2 <= 9 * of_variance ^ 2
            printf "P=%d %d of %d: %d rounds, arrived %.4f (expected %.4f), variance %.4f (%.4f), fresh %.4f\n",
                p, k, m, n, mean, expected, variance, law, fresh / n
            exit !good
        }' run/rounds.csv run/steps.csv || fail "P=$1, $2 of $3: participation is not the closed form"
    rm -rf run
}

for p in 24 32; do
    while read -r k m; do
        check $p "$k" "$m"
    done << END
1 1
1 4
4 4
3 8
12 16
$((p - 1)) $((p - 1))
1 $p
$((p - 2)) $p
END
done
exit $failed
