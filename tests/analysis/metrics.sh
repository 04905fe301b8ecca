# The report's metrics and inputs. The files in expected/ were written by release 0.1.0.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
here="$PCS_SOURCE/tests/analysis"
releases="$PCS_SOURCE/tests/releases"
cp -r "$PCS_SOURCE"/tests/analysis/report/golden/report/{majority,solo,quorum} .

as_released() {
    call 0 report "${@:2}" --format csv
    python3 "$here/same_metrics.py" "$here/expected/$1.csv" out || fail "report ${*:2}"
}

# metric NAME EXPECTED: the first row of that metric in `out` has this value.
metric() {
    awk -F, -v name="$1" -v x="$2" '$7 == name && !n++ { good = ($8 - x) ^ 2 <= 1e-16 * x * x }
        END { exit !good }' out || fail "expected $2: $(grep -F -m1 ",$1," out)"
}

as_released all majority solo "$releases/0.1.0/results/train" --detail
as_released warmup majority --warmup 17
as_released steps quorum/steps.csv
{ head -1 quorum/steps.csv; tail -n +2 quorum/steps.csv | tac; } | gzip > reversed.gz
as_released steps - < reversed.gz
sed 3p quorum/steps.csv > twice.csv
call 2 report twice.csv
says err 'rank 0, step 1 occurs twice'

# Each step takes 10 s. Calls take 5 s in the first 15 steps, and 1 s afterwards.
{
    head -1 solo/steps.csv
    awk 'BEGIN { for (r = 0; r < 2; r++) for (t = 0; t < 100; t++) { c = t < 15 ? 5 : 9
        print r "," t ",0," c "," 10 * t + c "," 10 * t + 10 "," t ",1," t ",0,2,8,1,,0" } }'
} > settling.csv
call 0 report settling.csv --warmup mser5 --format csv
metric warmup 15
metric latency_mean_s 1
call 2 report settling.csv --warmup some
# A rank whose rows end early is not faster, and the gap is not an unfairness.
head -c -900 settling.csv > cut.csv
call 2 report cut.csv
call 0 report cut.csv --partial --format csv
metric throughput_fastest 0.1
grep fairness out && fail "fairness of an incomplete trace"
cp -r majority stopped
rm stopped/{summary.csv,manifest.yaml}
truncate -s -30 stopped/{steps,rounds}.csv
call 0 report stopped --partial --detail
says out '^fresh_mean'

# The 2nd of 3 drawn ranks among 7 is, on average, arrival number 2 * 8 / 4.
small_scenario
call 0 run small.yaml --set ranks=7 --set collective.kind=quorum --set collective.drawn=3 \
    --set collective.arrivals=2 -o middle
call 0 report middle --by drawn --detail --format csv
metric arrived_expected 4
metric 'arrived_expected[arrived=4]' 0.257142857142857 # 3 * 3 / 35

# table LATENCY: a results.csv with latency = LATENCY + 1e-9 * bytes.
table() {
    head -1 solo/summary.csv | sed 's/^/collective.bytes,/'
    for bytes in 1000 20000 300000; do
        echo "$bytes,n,id$1-$bytes,1,4,solo,ring,$bytes,9,$(($1 + bytes))e-9,,,1,,0,,,,,,1,,,,,,"
    done
}
table 5000 > one.csv
table 7000 > other.csv
call 0 report one.csv --format csv
metric latency_alpha 5e-6
metric latency_beta 1e-9
call 2 report one.csv --format csv --warmup 2
says err 'warmup cannot apply to 3 of 3 runs'
call 0 report one.csv other.csv --format csv
says out ',method,collective.bytes,source,collective.bytes_B,caveats$'
grep 'over 2 runs' out && fail "sweeps of different scenarios were averaged"

# The order of the columns does not matter.
awk -F, '{ for (i = NF; i > 1; i--) printf "%s,", $i; print $1 }' one.csv > reordered.csv
call 0 report one.csv --format csv -o ordered.csv
call 0 report reordered.csv --format csv
cmp -s out ordered.csv || fail "reordered columns give another report"

# Sweeps of both releases.
for release in 0.1.0 1.0.0; do
    for sweep in half:2 finished:4; do
        call 0 report "$releases/$release/sweep-${sweep%:*}" --format csv
        [ "$(grep -c '^[0-9a-f].*,latency_mean_s,' out)" = "${sweep#*:}" ] || fail "$release $sweep"
    done
done
call 0 report "$releases/0.1.0/sweep-half"
grep ' to -' out && fail "a negative step time"
call 0 report "$releases/1.0.0/sweep-finished"
says out '^Cannot tell whether solo is faster than sync'
cp -r "$releases/1.0.0/sweep-finished" keyless
rm keyless/results.csv
call 0 report keyless --format csv
grep 'over 2 runs' out && fail "runs with unknown settings were averaged"
sed -i '1i format: 99' solo/manifest.yaml
call 2 report solo
says err 'manifest.yaml.*99'

# A sweep that keeps its traces has all metrics, also while it is unfinished.
printf '%s\n' 'scenario: small.yaml' 'set: {output.trace: steps}' \
    'vary: {collective.late: [drop, replace]}' > traced.yaml
call 0 sweep traced.yaml -o traced --part 1/2
call 0 report traced --warmup 3 --format csv
metric warmup 3
says out ',lag_mean,.*,drop,lost-work$'
exit "$failed"
