# The example of docs/reference/machines.md in which the two simulated machines order a tie differently.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

manual=$PCS_SOURCE/docs/reference/machines.md
sed -n '/^cat > tie.yaml/,/^END/p' "$manual" | sed '1d; $d' > tie.yaml

# expect_step MACHINE MICROSECONDS [OPTION...]: the length of the last step of rank 0.
expect_step() {
    call 0 run tie.yaml --machine "$1" "${@:3}" -o result --force
    local step
    step=$(awk -F, '$1 == 0 && $3 == 0 { step = $6 - end; end = $6 } END { printf "%.2f", step * 1e6 }' \
        result/steps.csv)
    [ "$step" = "$2" ] || fail "a step on $1 takes $step us; expected $2"
    says "$manual" "$step us"
}

expect_step built-in 2.30
expect_step smpi 1.75
expect_step built-in 2.30 --set costs.call=2ns
expect_step smpi 2.30 --set costs.call=2ns
exit "$failed"
