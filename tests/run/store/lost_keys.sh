# Up to release 1.1.0, a stored scenario lacked keys that were zero against the kind's default.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

cat > s.yaml << 'END'
{format: 1, ranks: 4, steps: 24, collective: {kind: backup-workers, next_step: own, bytes: 4KB},
 workload: {compute: {distribution: exponential, mean: 100ms}}}
END
for machine in built-in smpi; do
    call 0 run s.yaml -o "$machine" --machine "$machine"
    equal "$(values "$machine/summary.csv" skipped)" 0
done

id=$(values built-in/summary.csv run_id)
sed -i /next_step/d {built-in,smpi}/scenario.yaml
# An edited file means what it says.
call 0 run built-in/scenario.yaml -o edited
equal "$(values edited/summary.csv skipped)" 5

# An old folder gives the rule that ran, which under SMPI was the kind's default.
sed -i '/^format:/d; /in_place/d' {built-in,smpi}/scenario.yaml
old_id=$(sha256sum < built-in/scenario.yaml | cut -c -16)
sed -i "s/$id/$old_id/; s/^program: .*/program: 1.1.0/" {built-in,smpi}/manifest.yaml
call 0 run built-in/scenario.yaml -o again
identical built-in/summary.csv again/summary.csv
call 0 run smpi/scenario.yaml -o again --force
equal "$(values again/summary.csv skipped)" 5

# compare tells rules apart by the same keys, and names those that it merges.
sparse='solo sparse=topka late=replace density'
call 0 compare s.yaml --seeds 1 -o answer \
    --rules "local-sgd every=8, diloco every=8, $sparse=0.5, $sparse=0.01, solo, quorum 1"
equal "$(grep -Ec '^(local-sgd|diloco|solo|quorum)' answer/compare.csv)" 5
says out '"quorum 1" is the same rule as "solo"'
exit "$failed"
