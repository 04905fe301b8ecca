# A project keeps its results when it moves, and a report notices runs whose data differs.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

mkdir -p first/data first/plans
printf 'rank,step,compute_s\n0,0,0.0123\n0,1,0.3\n1,0,0.7\n1,1,0.0041\n' > first/data/trace.csv
cat > first/plans/s.yaml << 'END'
{format: 1, ranks: 2, steps: 20, collective: {kind: sync, bytes: 64},
 workload: {compute: {distribution: trace, file: ../data/trace.csv}}}
END
echo '{scenario: s.yaml, vary: {collective.kind: [sync, solo]}}' > first/plans/w.yaml
call 0 run first/plans/s.yaml -o first/out/sync
for name in new 1.1.0 1.0.0 unseen; do to_do 2 first/plans/w.yaml -o "first/$name"; done
to_do 2 first/plans/w.yaml -o first/kept --keep-runs
cp first/new/results.csv table.csv
cp -r first/out/sync first/out/old

# Remove what the earlier releases did not store.
sed -i 's/\tvalues=.*//' first/{1.1.0,unseen,kept}/rows-*
sed -i 's/\t.*//' first/1.0.0/rows-*
sed -i '/^data_/d; /^content_id/d; /^ /d' first/{out/old,kept/runs/*}/manifest.yaml
for name in 1.1.0 1.0.0; do to_do 0 first/plans/w.yaml -o "first/$name"; done

new='second: "a" place'
mv first "$new"
for name in new 1.1.0 kept; do
    to_do 0 "$new/plans/w.yaml" -o "$new/$name"
    identical table.csv "$new/$name/results.csv"
done
to_do 0 "$new/plans/w.yaml" -o "$new/1.0.0"
call 0 sweep "$new/plans/w.yaml" -o "$new/new" --scenario "$(values table.csv run_id | cut -c 18-)"
says out 'kind: solo'
mv "$new" second
call 0 sweep second/plans/w.yaml -o second/unseen --dry-run
says err '2 runs of an older release .* --moved-from'
call 2 sweep second/plans/w.yaml -o second/unseen --moved-from first/plans
to_do 0 second/plans/w.yaml -o second/unseen --moved-from "$(pwd -P)/first/plans"
to_do 0 second/plans/w.yaml -o second/unseen
to_do 2 second/plans/w.yaml -o second/unseen --set steps=21

# Stored scenarios run, and results from before and after the move are compared.
for name in sync old; do
    call 0 run "second/out/$name/scenario.yaml" -o "again-$name"
    identical second/out/sync/steps.csv "again-$name/steps.csv"
    lacks err warning
done
call 0 run second/plans/s.yaml --set collective.kind=solo -o solo
call 0 report second/out/sync solo
says out '^solo gives'
call 0 report second/out/sync again-sync
lacks out 'Means over'

# A copy reads its own data, even if the original changes.
call 0 run second/plans/s.yaml -o second/out/sync --force
cp -r second copy
sed -i 's/0\.7/0.9/' second/data/trace.csv
call 0 run copy/out/sync/scenario.yaml -o from-copy
identical copy/out/sync/steps.csv from-copy/steps.csv
call 0 run second/out/sync/scenario.yaml -o changed
says err 'warning: a data file has changed'
to_do 2 second/plans/w.yaml -o second/new

# The same values in another form are the same data.
printf 'step;rank;compute_ms\r\n0;0;12,3\r\n0;1;700\r\n1;0;300\r\n1;1;4,1\r\n' > copy/data/trace.csv
for name in new 1.1.0; do to_do 0 copy/plans/w.yaml -o "copy/$name"; done

# warns PATTERN OPERAND...: the first paragraph has this warning, and no verdict.
warns() {
    call 0 report "${@:2}"
    sed '/^$/q' out | paste -sd ' ' > paragraph
    says paragraph "^Cannot tell.*$1"
    call 0 report "${@:2}" --format html
    says out "$1"
    call 0 report "${@:2}" --format csv
    says err "$1"
}
warns 'read different data' changed solo
sed -i '/^data/d; /^content_id/d; /^ /d' changed/manifest.yaml
warns 'may have been read differently' changed solo
call 0 report copy/1.0.0
says out '^solo gives'
sed -i '/,solo,/d' copy/1.0.0/rows-*
to_do 1 copy/plans/w.yaml -o copy/1.0.0
says out '^Cannot tell'
cp copy/1.0.0/results.csv alone.csv
warns 'may have been read differently' alone.csv
sed -i 's/,[^,]*$//' copy/1.0.0/results.csv # as release 1.1.0 would have finished it
warns 'may have been read differently' copy/1.0.0
to_do 1 copy/plans/w.yaml -o copy/1.0.0 --redo-stale
call 0 report copy/1.0.0
says out '^solo gives'

# Comparing two traces on purpose is no reason for a warning.
echo '{scenario: copy/plans/s.yaml, vary: {collective.kind: [sync, solo],
    workload.compute.file: [copy/data/trace.csv, second/data/trace.csv]}}' > both.yaml
to_do 4 both.yaml -o both --keep-runs
for operand in both both/runs; do
    call 0 report "$operand"
    says out '^solo gives'
done
exit "$failed"
