# The two simulated machines order a tie differently: a rank calls just as its helper ends a round.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

echo '{format: 2, ranks: 2, steps: 3, platform: {model: flat}, costs: {preset: ideal},
       collective: {kind: sync, bytes: 1000, buckets: 2}}' > tie.yaml

# expect_step MACHINE MICROSECONDS [OPTION...]: the length of the last step of rank 0.
expect_step() {
    call 0 run tie.yaml --machine "$1" "${@:3}" -o result --force
    local step
    step=$(awk -F, '$1 == 0 && $3 == 0 { step = $6 - end; end = $6 } END { printf "%.2f", step * 1e6 }' \
        result/steps.csv)
    [ "$step" = "$2" ] || fail "a step on $1 takes $step us; expected $2"
}

expect_step built-in 2.30
expect_step smpi 1.75
expect_step built-in 2.30 --set costs.call=2ns
expect_step smpi 2.30 --set costs.call=2ns
exit "$failed"
