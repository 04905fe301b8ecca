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
to_do 2 first/plans/w.yaml -o first/new
to_do 2 first/plans/w.yaml -o first/kept --keep-runs
cp first/new/results.csv table.csv
cp -r first/out/sync first/out/old

rm first/kept/rows-* # Its runs are then known only by their folders.

# Remove what the earlier releases did not store.
sed -i '/^data_/d; /^content_id/d; /^ /d' first/out/old/manifest.yaml

new='second: "a" place'
mv first "$new"
for name in new kept; do
    to_do 0 "$new/plans/w.yaml" -o "$new/$name"
    identical table.csv "$new/$name/results.csv"
done
call 0 sweep "$new/plans/w.yaml" -o "$new/new" --scenario "$(values table.csv run_id | cut -c 18-)"
says out 'kind: solo'
mv "$new" second
to_do 0 second/plans/w.yaml -o second/new
to_do 2 second/plans/w.yaml -o second/kept --set steps=21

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
to_do 0 copy/plans/w.yaml -o copy/new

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

# Earlier releases resumed rows without a digest, and then marked them in a column of the table.
sed '1s/$/,data_digest/; /,sync,/s/$/,/; /,solo,/s/$/,0123456789abcdef/' table.csv > alone.csv
warns 'may have been read differently' alone.csv
to_do 2 copy/plans/w.yaml -o mixed
sed -i '/,sync,/s/\t.*//' mixed/rows-*
warns 'may have been read differently' mixed
sed -i 's/\t.*//' mixed/rows-*
call 0 report mixed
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
