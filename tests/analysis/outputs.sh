# report and workload replace their own earlier output, but no other file.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
cp -r "$PCS_SOURCE"/tests/analysis/report/golden/report/{solo,quorum} .
cp "$PCS_SOURCE/tests/releases/1.0.0/sweep-finished/results.csv" .
echo 'A step takes too long, I think.' > notes.txt
echo '<!doctype html><title>Mine</title>' > mine.html
echo '{"displayTimeUnit":"ms","traceEvents":[]}' > profile.json

# keeps FILE ARGUMENTS...: the command, with FILE as its last argument, is refused.
keeps() {
    cp "$1" before
    call 2 "${@:2}" "$1"
    cmp -s "$1" before || fail "${*:2} has changed $1"
}

for file in results.csv solo/steps.csv solo/scenario.yaml notes.txt mine.html profile.json; do
    keeps "$file" report results.csv solo -o
    keeps "$file" report solo --timeline
    keeps "$file" report solo --plots
done
call 2 report solo -o both --timeline both
for format in table csv html; do
    call 0 report solo --format "$format" -o report --timeline timeline.json
    call 0 report solo quorum --format "$format" -o report
    call 0 report results.csv --format "$format" -o report
    call 0 report "$PCS_SOURCE/tests/releases/0.1.0/sweep-finished" --format "$format" -o report
done

model='{distribution: random-k, k: 2, value: 1s}'
for ranks in 3 5; do
    call 0 workload "$model" --ranks "$ranks" --samples 40 --seed 3 -o figures.csv \
        --draws draws.csv --histogram histogram.csv
done
cmp draws.csv "$PCS_SOURCE/tests/analysis/expected/draws.csv" || fail "the draws differ from 0.1.0"
says histogram.csv '^0,.*,24$'
says histogram.csv ',1,16$'
cat > scenario.yaml << 'END'
format: 1
ranks: 5
steps: 8
collective: {kind: solo, bytes: 64}
workload:
  compute: {distribution: scale, factor: 2, of: {distribution: trace, file: draws.csv}}
END
call 0 workload scenario.yaml --of compute -o -
says out '^slowest rank,[^,]*,2,'
keeps draws.csv workload scenario.yaml --draws
keeps histogram.csv workload '{distribution: empirical, file: histogram.csv, unit: 1s}' --histogram
printf 'rank,step,seconds\n0,0,1\n0,1,2\n1,0,3\n1,1,4\n' > measured.csv
for option in -o --draws --histogram; do
    keeps scenario.yaml workload scenario.yaml "$option"
    keeps measured.csv workload "$model" "$option"
done
call 2 workload "$model" -o both --draws both
exit "$failed"
