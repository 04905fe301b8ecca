# Sweep folders of other builds, of a future release, and the special cases of earlier releases.
# tests/releases/stored_data.py reports, collects and resumes the usual ones.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
first=$PCS_SOURCE/tests/releases/0.1.0 second=$PCS_SOURCE/tests/releases/1.0.0

# The runs of another build with the same model are kept, unless the user asks for a repetition.
echo '{scenario: small.yaml, vary: {collective.kind: [sync, solo]}, repeat: 2}' > w.yaml
to_do 2 w.yaml -o built --part 1/2
sed -i -E 's/^([0-9a-f]{16},[0-9.]+)[^,]*,/\1 (commit 0000000),/' built/rows-*
call 0 report built
says err '2 of 4 runs are done'
call 0 sweep w.yaml -o built --list
equal "$(awk '{ print $2 }' out | sort | xargs)" 'missing missing stale stale'
to_do 2 w.yaml -o built
says err 'keeping 2 runs of another version'
cp built/results.csv before.csv
to_do 0 w.yaml -o built
identical built/results.csv before.csv
# A repetition that fails leaves the stored result.
call 1 sweep w.yaml -o built --redo-stale --memory 1KiB
says err '2 runs could not be repeated'
identical built/results.csv before.csv
to_do 2 w.yaml -o built --redo-stale
to_do 0 w.yaml -o built --redo-stale
lacks err keeping

# Release 1.0.0 stored no list of its planned runs.
call 0 report "$second/sweep-half"
says err 'unfinished, and its 2 finished runs'

# Release 0.1.0 had only SMPI. Its runs are repeated on the default machine, and their folders stay.
file=$first/sweeps/kinds.yaml
cp -r "$first/sweep-half" old
call 1 sweep "$file" -o old --collect
equal "$(values old/results.csv machine)" 'smpi smpi'
to_do 4 "$file" -o old
equal "$(values old/results.csv machine)" 'built-in built-in built-in built-in'
diff -r "$first/sweep-half/runs/a7b08edae146e5e9" old/runs/a7b08edae146e5e9 || fail "a run has changed"

# If no run can be repeated, the table of the earlier release stays.
cp -r "$first/sweep-finished" kept
call 1 sweep "$file" -o kept --memory 1KiB
identical kept/results.csv "$first/sweep-finished/results.csv"

# A run whose keys are translated is found under its old id.
id=$(values "$first/results/quorum/summary.csv" run_id)
mkdir -p quorum/runs
cp -r "$first/results/quorum" "quorum/runs/$id"
sed 's/kind: solo/kind: quorum, candidates: 2, trigger: last/' "$first/scenarios/defaults.yaml" > quorum.yaml
printf 'format: 0\nscenario: quorum.yaml\n' > w.yaml
call 0 sweep w.yaml -o quorum --collect
equal "$(values quorum/results.csv run_id)" "$id"
call 0 sweep w.yaml -o quorum --scenario "$id"
identical out "$first/results/quorum/scenario.yaml"
# Both triggers of a single candidate are one run.
echo 'vary: {collective.candidates: [1], collective.trigger: [first, last]}' >> w.yaml
to_do 1 w.yaml -o twins
says err 'the same run as one before'

# A failed run of an earlier model is found by the hash of its stored scenario.
cp -r "$PCS_SOURCE/tests/releases/2.0.0/sweep-finished" failing
sed -i -E '2s/,done,.*\tformat=/,failed,no luck\tformat=/' failing/rows-1-of-1
call 1 sweep failing --collect
says err '1 run has failed; .* no luck'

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
