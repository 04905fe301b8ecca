# pcollsim report over many runs: folders made by hand with trace summary, whose figures are chosen.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

# made FOLDER NAME SEED KIND BYTES LATENCY THROUGHPUT
made() {
    mkdir -p "$1"
    printf '%s\n' "name: $2" "ranks: 4" "steps: 10" "seed: $3" "collective:" "  kind: $4" \
        "  bytes: $5" "output:" "  trace: summary" > "$1/scenario.yaml"
    printf '%s\n' "run_id: '$2-$3-$4-$5'" "finished: true" > "$1/manifest.yaml"
    head -1 "$PCS_SOURCE/tests/analysis/report/golden/report/solo/summary.csv" > "$1/summary.csv"
    echo "$2,$2-$3-$4-$5,$3,4,$4,ring,$5,10,$6,$6,$6,1,0,0,0,0,0,0,,$7,$7,$7,0.5,100,10,1" \
        >> "$1/summary.csv"
}

# field METRIC COLUMN [KIND]: of the row without a run id
field() {
    awk -F, -v metric="$1" -v column="$2" -v kind="${3:-}" '
        $1 == "" && $7 == metric && (kind == "" || $5 == kind) { print $column; exit }' out
}

# near FOUND EXPECTED WHAT
near() {
    awk -v found="$1" -v expected="$2" 'BEGIN {
        d = found - expected; e = expected < 0 ? -expected : expected
        exit !(found != "" && d <= 1e-9 * e && -d <= 1e-9 * e) }' || fail "$3 is $1, expected $2"
}

# ---- three seeds by hand: ratios 2, 2.2, 1.8; t of 2 degrees is 4.302652730 ----
for seed in 1 2 3; do
    ratio=$(echo "2 2.2 1.8" | cut -d' ' -f$seed)
    made "pairs/sync-$seed" pair $seed sync 64 0.00$seed 10
    made "pairs/solo-$seed" pair $seed solo 64 "$(awk -v s=0.00$seed -v r="$ratio" \
        'BEGIN { printf "%.17g", s / r }')" 10
done
call 0 report pairs --baseline sync --format csv
set -- $(awk 'BEGIN {
    n = split("2 2.2 1.8", r, " ")
    for (i = 1; i <= n; i++) { sync += i / n; solo += i / r[i] / n }
    for (i = 1; i <= n; i++) q += (i / sync - i / r[i] / solo) ^ 2
    m = log(sync / solo); half = 4.302652729911275 * sqrt(q / (n - 1) / n)
    printf "%.12g %.12g %.12g", exp(m), exp(m - half), exp(m + half) }')
near "$(field speedup_latency 8 solo)" "$1" "the speed-up"
near "$(field speedup_latency 9 solo)" "$2" "its lower end"
near "$(field speedup_latency 10 solo)" "$3" "its upper end"
[ "$(field speedup_latency 12 solo)" = "paired t of log ratios over 3 runs" ] ||
    fail "method: $(field speedup_latency 12 solo)"
[ "$(field speedup_latency 8 sync)" = "" ] || fail "the baseline against itself"
# the pairs are by seed: unpaired, the scatter of the latencies would hide the difference
near "$(field latency_mean_s 8 sync)" 0.002 "the mean of the baseline"
near "$(field speedup_throughput 8 solo)" 1 "the speed-up of the throughput"
says out 'speedup_throughput,.*: no evidence of a difference,solo,$'
# a seed without its pair does not count
rm -r pairs/sync-2
call 0 report pairs --baseline sync --format csv
[ "$(field speedup_latency 12 solo)" = "paired t of log ratios over 2 runs" ] || fail "two pairs"
call 0 report pairs
says out '^- a speedup of solo uses only 2 of its 3 runs'
rm -r pairs/sync-1 pairs/sync-3
made pairs/other other 9 sync 64 0.001 10
call 0 report pairs --baseline sync
says out 'nearest one differs in seed'
made pairs/again again 1 sync 64 0.001 10
made pairs/twice twice 1 sync 64 0.002 10
call 2 report pairs --baseline sync
says err 'two baselines: pairs/again and pairs/twice, expected one; .* keep only one of its settings'

# of two baselines the one with the same schedule
for folder in again twice solo-1; do
    sed -i 's/^  kind:/  schedule: ring\n&/' pairs/$folder/scenario.yaml
done
sed -i 's/schedule: ring/schedule: auto/' pairs/again/scenario.yaml
call 0 report pairs/again pairs/twice pairs/solo-1 --baseline sync --format csv
near "$(field speedup_latency 8 solo)" 4 "the speed-up against the same schedule"
# keys that one kind alone has
printf '%s\n' "gradients:" "  values: laplace" "costs:" "  scan: 1" >> pairs/solo-1/scenario.yaml
echo "costs: {call: 1}" >> pairs/twice/scenario.yaml
call 0 report pairs/twice pairs/solo-1 --baseline sync --format csv
near "$(field speedup_latency 8 solo)" 4 "the speed-up with keys of its own"
sed -i 's/steps: 10/steps: 11/' pairs/twice/scenario.yaml
call 0 report pairs/twice pairs/solo-1 --baseline sync
says out 'nearest one differs in steps'

# ---- 40 seeds: bootstrap, also for quantiles ----
for seed in $(seq 40); do
    made "many/$seed" many "$seed" solo 64 "0.001$((seed * 7 % 40))" 10
done
call 0 report many --format csv
[ "$(field latency_mean_s 12)" = "bootstrap over 40 runs" ] || fail "method of the mean"
[ "$(field latency_p99_s 12)" = "bootstrap over 40 runs" ] || fail "method of p99"
cp out first
call 0 report many --format csv
cmp -s out first || fail "the same folders give another report"
call 0 report many --detail # what is one figure in all runs is that
says out '^many: solo, 4 ranks, 64 B: means over 40 runs$'

# ---- groups by a key that is not the seed ----
made sizes/1000 size 1 solo 1000 6e-6 10
made sizes/4000 size 1 solo 4000 13e-6 10
call 0 report sizes pairs/solo-1 --by ranks --format csv
[ "$(field latency_mean_s 2)" = "ranks=4" ] || fail "name of the group: $(field latency_mean_s 2)"
[ "$(field latency_mean_s 6)" = "" ] || fail "a size of several"
says err 'runs of a group also differ in collective.schedule, collective.bytes, gradients.values, costs.scan$'
[ "$(field latency_mean_s 9)" = "" ] || fail "an interval over runs that differ in more than the seed"
[ "$(field latency_mean_s 12)" = "runs differ in more than the seed" ] || fail "method of a mixed group"
call 0 report sizes --by ranks --detail
says out '^- runs of a group also differ in collective.bytes$'
# kinds are never averaged; runs that differ in name and seed alone have their interval
for seed in 1 2 3; do
    made "kinds/solo-$seed" "name-$seed" $seed solo 64 0.00$seed 10
    made "kinds/majority-$seed" "name-$seed" $seed majority 64 0.00$((seed + 3)) 10
done
call 0 report kinds --by ranks --format csv
grep -q 'differ in' err && fail "the runs of a group differ in: $(grep differ err)"
near "$(field latency_mean_s 8 solo)" 0.002 "the mean of solo"
near "$(field latency_mean_s 8 majority)" 0.005 "the mean of majority"
[ "$(field latency_mean_s 12 solo)" = "t over 3 runs" ] || fail "method of a group by ranks"
call 0 report kinds --by ranks --detail
says out '^majority: means over 3 runs$'
call 0 report kinds --by kind --detail
says out '^majority: means over 3 runs$'

# ---- a sweep over sizes: the CSV has them as numbers, however its file writes them ----
sed '1s/^/collective.bytes,/; 2s/^/64B,/' kinds/solo-1/summary.csv > results.csv
call 0 report results.csv --format csv
[ "$(field latency_mean_s 6)" = 64 ] || fail "the size is $(field latency_mean_s 6)"
exit $failed
