# What training comes to: eager-SGD reaches the loss of synchronous SGD in less time, as published for
# hyperplane regression; sparse gradients with residuals reach the loss of dense ones.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

last_loss() { tail -1 "$1/training.csv" | cut -d, -f3; }

# time_to LOSS FOLDER: when the mean loss was first at or below LOSS
time_to() { awk -F, -v loss="$1" 'NR > 1 && $3 <= loss { print $2; exit }' "$2/training.csv"; }

# within PART VALUE EXPECTED WHAT
within() {
    awk -v part="$1" -v value="$2" -v expected="$3" 'BEGIN {
        difference = value - expected
        exit !(value != "" && difference <= part * expected && -difference <= part * expected) }' ||
        fail "$4: $2, expected $3 within $1"
}

# The published problem a sixteenth in each direction: as many points for a dimension, as many
# dimensions for a point of the batch, as many steps.
for delay in 200 400; do
    for kind in sync solo; do
        call 0 run "$PCS_SOURCE/workloads/scenarios/hyperplane-train.yaml" -o $kind-$delay \
            --set train.dimensions=512 --set train.points=2048 --set train.batch=128 \
            --set collective.kind=$kind --set workload.delay.value=${delay}ms
    done
    within 0.02 "$(last_loss solo-$delay)" "$(last_loss sync-$delay)" "final loss at $delay ms"
    target=$(awk "BEGIN { print 1.05 * $(last_loss sync-$delay) }")
    ratio=$(awk "BEGIN { print $(time_to "$target" sync-$delay) / $(time_to "$target" solo-$delay) }")
    published=$([ $delay = 200 ] && echo 1.50 || echo 2.01)
    within 0.1 "$ratio" "$published" "time to a loss of $target at $delay ms"
done

# Ok-Topk at 1 % and 2 % of the elements. Without nudging it selects several times as many, and has
# the same loss after as many steps. With nudging it lags at first, and catches up in a longer run.
cat > sparse.yaml << 'END'
ranks: 8
steps: 320
platform: {model: flat}
train: {model: softmax, dimensions: 256, points: 4096, batch: 256, rate: 0.5}
collective: {kind: dense}
END
call 0 run sparse.yaml -o dense
call 0 run sparse.yaml --set steps=1280 -o dense-long
for density in 1% 2%; do
    oktopk=(sparse.yaml --set collective.kind=oktopk --set "collective.density=$density")
    call 0 run "${oktopk[@]}" --set collective.nudging=none -o "oktopk-$density"
    within 0.02 "$(last_loss "oktopk-$density")" "$(last_loss dense)" "oktopk at $density"
    call 0 run "${oktopk[@]}" --set steps=1280 -o "nudged-$density"
    target=$(awk "BEGIN { print 1.02 * $(last_loss dense-long) }")
    [ -n "$(time_to "$target" "nudged-$density")" ] || fail "nudged oktopk at $density misses $target"
    for run in oktopk nudged; do
        [ "$(tail -1 "$run-$density/training.csv" | cut -d, -f7)" = 0 ] || fail "drift of $run"
    done
done
exit $failed
