# pcollsim workload: figures, files that read back, and bad models; and data files in scenarios.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
data="$PCS_SOURCE/workloads/data"

# figure NAME: its value in figures.csv, in seconds.
figure() {
    awk -F, -v name="$1" '$1 == name { print $2 }' figures.csv
}

# near VALUE EXPECTED PART: equal up to that part.
near() {
    awk -v x="$1" -v y="$2" -v part="$3" 'BEGIN { d = x - y; exit !(d < 0 ? -d <= part * y : d <= part * y) }' ||
        fail "$1 is not near $2"
}

# Measured histograms: the figures that they come with (computed from the bins when they were made).
measured() {
    local file=$1 max8=$2 min8=$3 max64=$4
    local model="{distribution: empirical, file: $data/$file, unit: 1ms}"
    call 0 workload "$model" --ranks 8 --samples 400000 -o figures.csv
    is_empty err
    near "$(figure 'slowest rank')" "$max8" 0.01
    near "$(figure 'fastest rank')" "$min8" 0.01
    call 0 workload "$model" --ranks 64 --samples 1000000 -o figures.csv
    near "$(figure 'slowest rank')" "$max64" 0.01
}
measured ucf101_frames_hist.csv 0.3430 0.0824 0.5196
measured lstm_ucf101_batch_ms_hist.csv 2.3143 0.3695 2.9739
measured transformer_wmt16_batch_ms_hist.csv 0.7134 0.3462 1.0542
measured resnet50_cloud_batch_ms_hist.csv 0.6593 0.4027 0.8915

# Of P exponential times the greatest is 1 + 1/2 + ... + 1/P means, the least 1/P.
call 0 workload '{distribution: exponential, mean: 2ms}' --ranks 2 --samples 400000 -o figures.csv
says out '^On average the slowest of 2 ranks takes (2\.9|3)[0-9.]* ms, 1\.(49|5)[0-9]* times the mean\.$'
near "$(figure mean)" 0.002 0.01
near "$(figure 'slowest rank')" 0.003 0.01
near "$(figure 'fastest rank')" 0.001 0.01

# A trace has ranks of its own.
printf 'rank,step,seconds\n0,0,1\n1,0,2\n2,0,6\n' > trace.csv
call 0 workload '{distribution: trace, file: trace.csv}'
says out '^On average the slowest of 3 ranks takes 6 s, 2 times the mean'

# Noise is what the work of a step meets.
noise='{distribution: noise, period: 10ms, duration: 1ms}'
call 0 workload "$noise" --work 5ms --ranks 4
says out '^slowest rank +1 ms'
call 0 workload "$noise" --work 9ms --ranks 4
says out 'slowest of 4 ranks'
says out '^mean +1 ms'

bad() {
    local pattern=$1
    shift
    call 2 workload "$@"
    is_empty out
    says err "$pattern"
}
bad 'too few arguments'
bad '--work is missing' "$noise"
bad 'distribution: unknown "zipf"; expected constant, .*scale' '{distribution: zipf}'
bad 'unknown key "sd" for the distribution gamma' '{distribution: gamma, shape: 1, scale: 1s, sd: 1s}'
bad 'duration of the noise' '{distribution: noise, period: 1ms, duration: 1ms}' --work 1s
bad 'probability: "1.5": too large; expected a probability' '{distribution: bernoulli, probability: 1.5, value: 1s}'
bad 'shape: "nan": not a number' '{distribution: weibull, shape: nan, scale: 1s}'
bad 'amounts: an empty list; expected a list' '{distribution: shifted, amounts: []}'
bad 'amounts: "-1ms": negative' '{distribution: shifted, amounts: [1ms, -1ms]}'
bad 'model\.of\[1\]\.mean is missing' '{distribution: sum, of: [{distribution: constant, value: 0}, {distribution: exponential}]}'
bad 'model\.of: a list; expected a delay model' '{distribution: scale, factor: 2, of: [1]}'
bad 'fewer than k ranks' '{distribution: random-k, k: 9, value: 1ms}' --ranks 8
bad 'not as many amounts as ranks' '{distribution: shifted, amounts: [1ms]}' --ranks 2
bad 'no such rank' '{distribution: slow-rank, rank: 8, value: 1ms}' --ranks 8
bad '--samples 0; expected' '{distribution: constant, value: 0}' --samples 0
call 2 workload '{distribution: constant, value: 0}' -o /dev/null/file
says err 'cannot make the directory /dev/null: Not a directory'
bad 'missing\.yaml' missing.yaml
bad 'none\.csv": No such file' '{distribution: trace, file: none.csv}'

# Bad data files: place and what was expected, from a model and from a scenario, before any run.
mkdir -p in
cat > in/base.yaml << 'END'
ranks: 4
seed: 7
steps: 10
collective: {kind: solo, bytes: 64}
workload:
  compute: {distribution: constant, value: 9ms}
END
refused() {
    local pattern=$1 model=$2
    bad "$pattern" "$model"
    { cat in/base.yaml; echo "  delay: ${model//file: in\//file: }"; } > in/data.yaml
    call 2 run in/data.yaml
    is_empty out
    says err "$pattern"
    [ "$(wc -l < err)" = 1 ] || fail "more than a line: $(cat err)"
}
printf 'bin_lo,bin_hi,count\n1,2,3\n2,3,-4\n' > in/h.csv
refused '^in/h\.csv:3:5: count is "-4", expected a number that is not negative' '{distribution: empirical, file: in/h.csv, unit: 1ms}'
printf 'bin_lo,bin_hi,count\n1,2,3\n1.9,3,4\n' > in/h.csv
refused '^in/h\.csv:3:1: .*at most 1 %' '{distribution: empirical, file: in/h.csv, unit: 1ms}'
printf '1\n2\nnan\n' > in/h.csv
refused '^in/h\.csv:3:1: value is "nan", expected a number' '{distribution: empirical, file: in/h.csv, unit: 1ms}'
: > in/h.csv
refused '^in/h\.csv:1:1: no values, expected' '{distribution: empirical, file: in/h.csv, unit: 1ms}'
mkdir in/folder
refused 'folder": is not a regular file; expected the name of a readable file' '{distribution: empirical, file: in/folder, unit: 1ms}'
printf 'rank,step,seconds\n0,0,1\n0,1,1\n1,0,1\n' > in/t.csv
refused '^in/t\.csv: 1 step is not there for all ranks, expected' '{distribution: trace, file: in/t.csv}'
printf 'rank,step,seconds\n' > in/t.csv
for rank in 0 1 2 3; do
    for step in 0 1 2 3 4 5 6 7 8; do echo "$rank,$step,0.001"; done
done >> in/t.csv
{ cat in/base.yaml; echo "  delay: {distribution: trace, file: t.csv}"; } > in/data.yaml
call 0 run in/data.yaml
says err 'in/t\.csv: 4 ranks with 9 steps, repeated for more: each copy'
call 0 run in/data.yaml --set steps=9
! grep repeated err || fail "nothing is repeated"
call 0 run in/data.yaml --set steps=9 --set ranks=5
says err 'in/t\.csv: 4 ranks with 9 steps, repeated'
call 0 run in/data.yaml --set steps=9 --set ranks=4 --set workload.delay.ranks=1-2 --dry-run -o dry
says err 'in/t\.csv: 2 ranks with 9 steps, repeated'
says dry/scenario.yaml 'delay: .*t.csv", ranks: 1-2, copies: aligned}'
bad 'fewer ranks' '{distribution: trace, file: in/t.csv, ranks: 3-4}'
bad 'ranks: "2-1": the last is before the first; expected the first and the last rank, such as 0-31' \
    '{distribution: trace, file: in/t.csv, ranks: 2-1}'

# A run with such models, relative to the scenario's folder; a run of it gives the same bytes twice.
for rank in 0 1 2 3; do echo "$rank,9,0.002"; done >> in/t.csv
cat > in/data.yaml << END
ranks: 4
steps: 10
platform: {model: flat}
collective: {kind: solo, bytes: 64}
workload:
  compute: {distribution: trace, file: t.csv}
  delay:
    distribution: sum
    of:
      - {distribution: empirical, file: $data/resnet50_cloud_batch_ms_hist.csv, unit: 1us}
      - {distribution: random-k, k: 1, value: 1ms}
      - {distribution: scale, factor: 0.5, of: {distribution: noise, period: 1ms, duration: 10us}}
END
call 0 run in/data.yaml -o one
call 0 run in/data.yaml -o two
cmp one/steps.csv two/steps.csv || fail "the same run, other steps"
# Every step has one rank that is 1 ms slower: of 40 steps of ranks, 10 take more than 2.2 ms,
# apart from step 9, in which the trace has 1 ms more for all.
slow=$(awk -F, 'NR > 1 && $4 - ($2 == 9 ? 0.001 : 0) > 0.0022' one/steps.csv | wc -l)
[ "$slow" = 10 ] || fail "$slow slow steps instead of 10"
# A pipe or a device is written to, not replaced.
mkfifo pipe
timeout 300 cat pipe > got &
call 0 workload '{distribution: constant, value: 1ms}' -o pipe
[ -p pipe ] || fail "the pipe was replaced"
wait $! || fail "nothing came through the pipe"
[ -s got ] || fail "the pipe was empty"
exit $failed
