# Rules for not waiting, against times worked out by hand or by a recursion without a network.
#
# Figures of random work can miss by chance. Each is compared with that of one run of a simulation without
# a network. Beside it stands the standard deviation of such a figure, from runs with 20 or 30 seeds; allowed
# are 3 standard errors of the difference of two runs, and half of the last digit. 34 comparisons: 9 % of all
# seeds fail one. The seed is fixed.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

# value NAME FILE: column NAME of the only row
value() {
    awk -F, -v name="$1" 'NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i } NR == 2 { print $at[name] }' "$2"
}
# near WHAT FOUND EXPECTED DEVIATION
near() {
    echo "$1: $2, expected $3"
    awk -v a="$2" -v b="$3" -v sd="$4" 'BEGIN {
        allowed = 3 * sqrt(2) * sd + 0.5 * 10 ^ -length(substr(b, index(b, ".") + 1))
        exit !(a - b <= allowed && b - a <= allowed)
    }' || fail "$1: $2, expected $3; one run deviates by $4"
}

# Grace: rank i is i ms late in each step. Start and ranks that are in, of 12.
cat > skew.yaml << 'EOF'
ranks: 12
steps: 6
barrier: true
platform: {model: flat, links: edr}
collective: {kind: quorum, arrivals: 1, bytes: 64}
workload: {delay: {distribution: linear-skew, step: 1ms}}
costs: {preset: ideal}
EOF
# grace FROM K MS START_MS RANKS
grace() {
    call 0 run skew.yaml --set collective.arrivals="$2" --set collective.grace="$3ms" \
        --set collective.grace_from="$1" -o run
    awk -F, -v start="$4" -v in_it="$5" '
        NR == FNR { if (FNR > 1) { begin[$1] = $4; active[$1] = $6 }; next }
        FNR > 1 && $1 == 0 { late = begin[$2] - $5 - start / 1000
                             bad += late < -1e-5 || late > 1e-5 || active[$2] != in_it }
        END { exit bad > 0 }' run/rounds.csv run/steps.csv ||
        fail "grace of $3 ms from $1, $2 arrivals: expected $5 ranks in after $4 ms: $(cat run/rounds.csv)"
    rm -r run
}
grace enough 1 2.5 2.5 3
grace enough 5 2.5 6.5 7
grace enough 5 0.5 4.5 5
grace enough 10 5 11 12
grace first 1 2.5 2.5 3
grace first 5 2.5 4 5
grace first 5 6.5 6.5 7
grace first 2 30 11 12

# One of 16 ranks takes 5 times as long, always. Times of a step, in those of the others.
cat > slow.yaml << 'EOF'
ranks: 16
steps: 400
platform: {model: flat, links: edr, slow_hosts: 1, slow_factor: 5}
collective: {kind: quorum, arrivals: 15, late: drop, bytes: 64}
workload: {compute: {distribution: lognormal, median: 100ms, sigma: 0.05}}
costs: {preset: ideal}
output: {trace: summary}
EOF
# slow TIME DEVIATION SETS...
slow() {
    local time=$1 deviation=$2
    shift 2
    call 0 run slow.yaml "$@" -o run
    near "slow rank, $*" "$(awk -v t="$(value sim_time_s run/summary.csv)" 'BEGIN { print t / 40 }')" "$time" "$deviation"
    awk -v lost="$(value lost run/summary.csv)" -v skipped="$(value skipped run/summary.csv)" \
        'BEGIN { exit !(lost + skipped <= 400) }' || fail "$*: more steps lost and skipped than the slow rank has"
    rm -r run
}
newest='--set collective.next_step=newest'
slow 5.01 0.011
slow 1.09 0.004 $newest
slow 1.15 0.005 $newest --set collective.sync_period=100
slow 1.47 0.014 $newest --set collective.sync_period=20
slow 2.01 0.008 $newest --set collective.sync_period=5
slow 3.33 0.010 $newest --set collective.late=accumulate --set collective.max_staleness=1
slow 1.67 0.007 $newest --set collective.late=accumulate --set collective.max_staleness=4
slow 1.10 0.005 $newest --set collective.late=accumulate --set collective.max_staleness=8

# Backup workers whose late ranks run on: time of a step, share of the computed gradients that is lost.
cat > backup.yaml << 'EOF'
ranks: 100
steps: 1000
platform: {model: flat, links: edr}
collective: {kind: backup-workers, bytes: 0}
workload: {compute: {distribution: lognormal, median: 1s, sigma: 0.2}}
costs: {preset: ideal}
output: {trace: summary}
EOF
# backup K TIME DEVIATION LOST_PERCENT DEVIATION SETS...
backup() {
    local k=$1 time=$2 of_time=$3 lost=$4 of_lost=$5
    shift 5
    call 0 run backup.yaml --set collective.arrivals="$k" "$@" -o run
    near "$k of 100, $*" "$(awk -v t="$(value sim_time_s run/summary.csv)" 'BEGIN { print t / 1000 }')" "$time" "$of_time"
    near "lost, %" "$(awk -v n="$(value lost run/summary.csv)" -v s="$(value skipped run/summary.csv)" \
        'BEGIN { print 100 * n / (100000 - s) }')" "$lost" "$of_lost"
    rm -r run
}
straggler='{distribution: bernoulli, probability: 0.01, value: 4s}'
backup 96% 1.415 0.0017 4.0 0.0004
backup 90 1.310 0.0013 10.0 0.0009
backup 96 3.23 0.018 3.9 0.010 --set 'workload.compute={distribution: exponential, mean: 1s}'
backup 96 1.46 0.024 2.5 0.043 --set workload.compute.sigma=0.05 --set "workload.delay=$straggler"
backup 90 1.12 0.0028 7.4 0.087 --set workload.compute.sigma=0.05 --set "workload.delay=$straggler"

# Local SGD: every H steps a round, time of a step.
cat > local.yaml << 'EOF'
ranks: 32
steps: 6400
platform: {model: flat, links: edr}
collective: {kind: local-sgd, bytes: 64}
workload: {compute: {distribution: lognormal, median: 1s, sigma: 0.2}}
costs: {preset: ideal}
output: {trace: summary}
EOF
while read -r every time deviation; do
    call 0 run local.yaml --set collective.every="$every" -o run
    near "local SGD, every $every steps" \
        "$(awk -v t="$(value sim_time_s run/summary.csv)" 'BEGIN { print t / 6400 }')" "$time" "$deviation"
    rm -r run
done << 'EOF'
1 1.525 0.0016
4 1.253 0.0017
16 1.131 0.0013
64 1.075 0.0013
EOF

# DropCompute, with the delays of its authors' code: a part of length t takes another 0.5 t l / 87.6, l in
# 1 to 999 with the weights of a lognormal law. Longest of P ranks and gain in work done, as a formula
# has it that knows all times.
awk 'BEGIN {
    print "bin_lo,bin_hi,count"
    for (l = 1; l <= 999; l++)
        printf "%.9g,%.9g,%d\n", 0.5 * (l - 0.5) / 87.6, 0.5 * (l + 0.5) / 87.6, \
            1e7 * exp(-(log(l) - 4) ^ 2 / 2) / l + 0.5
}' > late.csv
cat > drop.yaml << 'EOF'
ranks: 8
steps: 1050
warmup: 50
platform: {model: flat, links: edr}
collective: {kind: sync, bytes: 64}
workload:
  compute_parts: 12
  compute:
    distribution: sum
    of: [{distribution: constant, value: 1s}, {distribution: empirical, file: late.csv, unit: 1s}]
costs: {preset: ideal}
output: {trace: summary}
EOF
while read -r ranks longest gain deviation; do
    call 0 run drop.yaml --set ranks="$ranks" -o all
    call 0 run drop.yaml --set ranks="$ranks" --set collective.kind=drop-compute -o run
    speed=$(value throughput_steps_per_s all/summary.csv)
    near "longest of $ranks" "$(awk -v s="$speed" 'BEGIN { print 1 / s / 1.5 }')" "$longest" "$deviation"
    near "DropCompute, $ranks ranks" "$(awk -v s="$speed" -v d="$(value compute_dropped run/summary.csv)" \
        -v t="$(value throughput_steps_per_s run/summary.csv)" 'BEGIN { print t * (1 - d) / s }')" "$gain" "$deviation"
    rm -r all run
done << 'EOF'
8 1.18 1.13 0.0040
16 1.23 1.19 0.0035
32 1.29 1.24 0.0040
64 1.35 1.29 0.0025
112 1.37 1.32 0.0020
200 1.42 1.36 0.0023
EOF

# Averaging weights in every step is averaging gradients, also with an outer optimizer of rate 1.
cat > train.yaml << 'EOF'
ranks: 8
steps: 48
platform: {model: flat, links: edr}
collective: {kind: sync, type: float64, flush: false}
train: {model: softmax, eval_every: 24}
EOF
loss() {
    call 0 run train.yaml "$@" -o run
    tail -1 run/training.csv | cut -d, -f3
    rm -r run
}
weights='--set collective.average=weights'
expected=$(loss)
near 'loss, weights' "$(loss $weights)" "$expected" 1e-12
near 'loss, outer rate 1' "$(loss $weights --set 'collective.outer={rate: 1}')" "$expected" 1e-12
[ "$(loss $weights --set collective.every=8)" != "$expected" ] || fail 'every 8 steps: the same loss'
exit $failed
