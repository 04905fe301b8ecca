# Sweep folders of earlier releases, of other builds, and of a future release.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
first=$PCS_SOURCE/tests/releases/0.1.0 second=$PCS_SOURCE/tests/releases/1.0.0

# Release 1.0.0: a finished table keeps its bytes, and half a sweep opens and resumes.
file=$second/sweeps/kinds.yaml
cp -r "$second"/sweep-{finished,half} .
to_do 0 "$file" -o sweep-finished
says err 'keeping 4 runs of another version'
identical sweep-finished/results.csv "$second/sweep-finished/results.csv"
call 0 report sweep-half
says err 'unfinished, and its 2 finished runs'
to_do 2 "$file" -o sweep-half
to_do 2 "$file" -o sweep-half --redo-stale
to_do 0 "$file" -o sweep-half --redo-stale
lacks err keeping

# Release 0.1.0: its defaults and its failures are kept.
file=$first/sweeps/kinds.yaml
cp -r "$first/sweep-half" old
mkdir -p old/failed
echo '2 it was refused' > old/failed/5e8f42afe2e87898
call 0 sweep "$file" -o old --list
equal "$(awk '{ print $2 }' out | xargs)" 'stale stale failed missing'
call 1 sweep "$file" -o old
says old/failed.csv ',it was refused,2,logs/5e8f42afe2e87898.log$'
to_do 1 "$file" -o old --retry
equal "$(values old/results.csv run_id)" "$(values "$first/sweep-finished/results.csv" run_id)"
equal "$(values old/results.csv machine)" 'smpi smpi built-in built-in'

# The stored runs also count for a file that has dropped output.trace and gained a newer kind.
cp "$first/scenarios/defaults.yaml" .
cp -r "$first/sweep-finished" extended
echo '{scenario: defaults.yaml, zip: {collective.kind: [sync, local-sgd], collective.every: [~, 2]}}' > w.yaml
to_do 1 w.yaml -o extended

# Another machine replaces no stored run.
to_do 2 "$file" -o old --machine built-in
says old/runs/a7b08edae146e5e9/manifest.yaml "^program: '0.1.0"
# A repetition that fails leaves the stored result.
cp -r "$first/sweep-finished" kept
call 1 sweep "$file" -o kept --redo-stale --memory 1KiB
says err '4 runs could not be repeated'
equal "$(values kept/results.csv sim_time_s)" "$(values "$first/sweep-finished/results.csv" sim_time_s)"
# If release 1.0.0 has worked in the folder since, its rows and defaults count.
cp "$second/sweep-finished/rows-1-of-1" kept/rows-1-of-2
to_do 0 "$file" -o kept
identical kept/results.csv "$second/sweep-finished/results.csv"

# A run whose keys are translated is found under its old id, and is repeated in place.
id=$(values "$first/results/quorum/summary.csv" run_id)
mkdir -p quorum/runs
cp -r "$first/results/quorum" "quorum/runs/$id"
cp "$first/scenarios/quorum.yaml" .
echo 'scenario: quorum.yaml' > w.yaml
to_do 0 w.yaml -o quorum
equal "$(values quorum/results.csv run_id)" "$id"
to_do 1 w.yaml -o quorum --redo-stale
equal "$(ls quorum/runs)" "$id"
# Both triggers of a single candidate are one run today, and keep their two rows.
echo 'vary: {collective.candidates: [1], collective.trigger: [first, last]}' >> w.yaml
to_do 1 w.yaml -o twins
equal "$(values twins/results.csv collective.trigger)" 'first last'

# A table is replaced only by a complete one; meanwhile the report shows the finished runs.
echo '{scenario: small.yaml, vary: {costs.call: [1us, 2us, 3us, 4us]}}' > w.yaml
cp twins/results.csv before.csv
to_do 2 w.yaml -o twins --part 1/2
call 1 sweep w.yaml -o twins --collect
identical twins/results.csv before.csv
call 0 report twins --format csv
says err '2 of 4 runs are done'
says out 3us
to_do 2 w.yaml -o twins
call 0 report twins
lacks err unfinished

# The format of a later release is refused, and nothing changes.
to_do 2 w.yaml -o future --part 1/2 --keep-runs
cp -r future future-runs
sed -i s/format=2/format=99/ future/rows-*
sed -i 's/^format: 2/format: 99/' future-runs/runs/*/manifest.yaml
for folder in future future-runs; do
    cp -r $folder copy-$folder
    call 2 sweep w.yaml -o $folder
    says err 'a newer release wrote it, in format 99'
    diff -r -x lock $folder copy-$folder || fail "$folder has changed"
    call 2 report $folder
    says err 'newer release'
done
exit "$failed"
