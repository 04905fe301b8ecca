# pcollsim workload import: logs and profiles as people have them.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
data="$PCS_SOURCE/tests/data/import"

# near FILE TRUTH ERROR: the same times as the truth has from its step 1 on; the first one is not known.
near() {
    awk -F, -v error="$3" 'FNR == 1 { next }
        NR == FNR { if ($2 > 0) { truth[$1, $2 - 1] = $3; n++ } next }
        ($3 - truth[$1, $2]) ^ 2 > error ^ 2 { print; bad = 1 }
        { n-- } END { exit bad || n != 0 }' "$2" "$1" || fail "$1 is not as $2"
}

for folder in "$data"/csv/*; do
    find "$folder" -type f ! -name expected.csv | sort > files
    mapfile -t files < files
    [[ $folder = *with-waiting ]] && files+=(--times-are-compute)
    call 0 workload import "${files[@]}" -o steps.csv
    cmp steps.csv "$folder/expected.csv" || fail "$folder"
done

# Of files with the same name the folder tells the rank.
mkdir run2 run10
printf 'step,time\n0,0.2\n1,0.2\n' > run2/scalars.csv
printf 'step,time\n0,0.1\n1,0.1\n' > run10/scalars.csv
call 0 workload import run10/scalars.csv run2/scalars.csv -o steps.csv --rank-column file
[ "$(grep ',0,' steps.csv | tr '\n' ' ')" = '0,0,0.2 1,0,0.1 ' ] || fail "folders do not tell ranks"

# Times of whole steps are refused, unless the user knows better.
log="$data/csv/10-with-waiting/log.csv"
call 2 workload import "$log"
is_empty out
says err ': all ranks take the same time'
says err 'with model.no_sync\(\)'
call 2 workload import "$log" --only-ranks 1-2 --column time
call 0 workload import "$log" --times-are-compute
cmp out "$data/csv/10-with-waiting/expected.csv" || fail "the trace is not on stdout"
call 0 workload import "$log" --times-are-compute -o steps.csv
is_empty err
call 0 workload import "$log" --only-ranks 1-2 --unit ms --column time --times-are-compute
says out '^0,0,0\.000732$'
says out '^1,2,0\.000551$'
[ "$(wc -l < out)" = 7 ] || fail "not two ranks"

# A pipe, like any device, is written to, not replaced by a file.
mkfifo pipe
cat pipe > piped.csv &
call 0 workload import "$log" --times-are-compute -o pipe
[ -p pipe ] || { fail "the pipe is gone"; kill $!; }
wait $! || true
cmp piped.csv steps.csv || fail "nothing came through the pipe"

# Read at moments that differ by 5 % of a step, ranks are not alike in a step, but never get apart.
# Ranks that do not wait do.
times() {
    awk -v waits="$1" 'BEGIN { srand(1); print "rank,step,time"
        for (rank = 0; rank < 8; rank++) for (step = 0; step < 100; step++) {
            late = rand() / 20; print rank "," step "," 0.5 + late - waits * before; before = late } }'
}
times 1 > jitter.csv
call 2 workload import jitter.csv
says err ': all ranks take the same time'
times 0 > apart.csv
call 0 workload import apart.csv -o steps.csv
is_empty err

# Profiles.
call 0 workload import "$data"/profiles/rank*.json.gz -o steps.csv --layers layers.csv
near steps.csv "$data/profiles/ranks_truth.csv" 1e-4
is_empty err
# With an all-to-all in the forward pass, which ranks wait in, a small allreduce behind the step, and
# clocks seconds apart.
call 0 workload import "$data"/profiles/blocking/rank*.json.gz -o steps.csv
near steps.csv "$data/profiles/blocking/truth.csv" 1e-5
call 0 workload import "$data/profiles/horovod.json" -o steps.csv
near steps.csv "$data/profiles/horovod_truth.csv" 1e-12
is_empty err

# A real one: ResNet-50 with 1,000 classes; most of the gradient is there early.
call 0 workload import "$data/hta/nccl_data.json.gz" -o steps.csv --layers layers.csv
says out 'the run has 2 ranks: how the others differ is not known'
says out '^5 buckets with 25557032 elements$'
awk -F, 'NR == 4 && $3 > 0.1 && $3 < 0.3 { good = 1 } END { exit !good }' layers.csv || fail "ready"
cat > run.yaml << 'END'
ranks: 8
steps: 20
collective: {kind: majority, layers: layers.csv, overlap: true}
workload: {compute: {distribution: trace, file: steps.csv}}
END
call 0 run run.yaml -o result
says err 'steps\.csv: 1 rank with 2 steps, repeated for more'

# However large a profile is, it needs little memory: 100 MB here, 25 MB there, most of it the program.
{
    zcat "$data/profiles/rank0.json.gz" | sed 's/"traceEvents": \[.*/"traceEvents": [/'
    yes '{"ph": "X", "cat": "cpu_op", "name": "aten::add_", "pid": 1, "ts": 1, "dur": 1, "args": {"External id": 1}},' |
        head -n 1000000
    zcat "$data/profiles/rank0.json.gz" | sed 's/.*"traceEvents": \[//'
} > large.json
(
    if can_limit_addresses; then ulimit -v 60000; fi
    call 0 workload import large.json -o large.csv && exit $failed
) || failed=1
rm large.json
call 0 workload import "$data/profiles/rank0.json.gz" -o steps.csv
cmp steps.csv large.csv || fail "a large profile, other times"

# Ends that are missing: Horovod's timelines often have none; of a profile the last step is left out.
sed '$ s/]$//' "$data/profiles/horovod.json" > open.json
call 0 workload import open.json -o steps.csv
near steps.csv "$data/profiles/horovod_truth.csv" 1e-12
zcat "$data/hta/nccl_data.json.gz" | head -c 9500000 > rank0.json
call 0 workload import rank0.json -o steps.csv
says out 'its end is missing, its last step left out'
says out '^1 rank with 1 step$'

# Without names, decimal commas are still no names; names of steps can have a unit.
printf '0;0;0,4125\n1;0;0,3981\n' > log.csv
call 0 workload import log.csv -o steps.csv
[ "$(tail -1 steps.csv)" = 1,0,0.3981 ] || fail "decimal commas without names"
printf 'rank,step_3_ms,step_4_ms\n0,412,405\n' > log.csv
call 0 workload import log.csv --times-are-compute -o steps.csv
[ "$(tail -1 steps.csv)" = 0,1,0.405 ] || fail "a column for each step, with a unit"

# refused PATTERN ARGUMENTS...: one line, and nothing is written.
refused() {
    local pattern=$1
    shift
    rm -f none.csv
    call 2 workload import "$@" -o none.csv
    says err "$pattern"
    is_empty out
    [ ! -e none.csv ] || fail "a file is written: $*"
}
# log TEXT: as a file.
log() {
    printf "$1" > log.csv
}
refused '^.*sampled_rank-0\.json\.gz: no two steps in a row' "$data/hta/sampled_rank-0.json.gz"
refused 'gloo_rank-34\.json\.gz: no two steps in a row' "$data/hta/gloo_rank-34.json.gz"
head -c 20000 "$data/hta/nccl_data.json.gz" > cut.json.gz
refused '^cut\.json\.gz: damaged or cut off, expected' cut.json.gz
awk '/"ph": "X"/ && ++n > 8 { next } { print }' "$data/profiles/horovod.json" > cached.json
refused '^cached\.json: only the first step .*HOROVOD_CACHE_CAPACITY=0$' cached.json
log 'rank,step,time\n0,0,1\n0,1,x\n'
refused '^log\.csv:3:5: time is "x", expected a number' log.csv
refused '^log\.csv:1:1: no column loss_time, which --column says' log.csv --column loss_time
log 'rank,step,time\n0,0,-1\n'
refused '^log\.csv:2:5: time is "-1", expected a number that is not negative' log.csv
log 'rank,step,time\n'
refused '^log\.csv:2:1: no times in the file, expected rows' log.csv
log ''
refused '^log\.csv:1:1: no rows, expected times' log.csv
refused '--unit min; expected s, ms, us or ns' log.csv --unit min
refused '--only-ranks 3-1; expected the first and the last' log.csv --only-ranks 3-1
log 'rank;step;time_us\n0;0;98,5\n1;0;412.500\n'
refused '^log\.csv:3:5: time_us is "412\.500", which can mean 412\.5 or 412500; choose with --decimal' log.csv
log 'rank,step,time\n0,0,1\n1,0,1\n0,0,2\n'
refused '^log\.csv:4:1: step 0 of rank 0 is there twice, also in line 2 of log.csv; expected' log.csv
log 'rank,step,time\n0,0,1\n1,0,1,7\n'
refused '^log\.csv:3:7: more fields than the header has columns, expected 3' log.csv
log '\n\nrank,step,time\n0,0,1\n1,0\n'
refused '^log\.csv:5:4: 2 fields, expected 3' log.csv
log 'rank,"step,time\n0,0,1\n'
refused '^log\.csv:1:6: quotes that do not end in this line, expected' log.csv
refused '^/dev/zero:1:1: control character, expected a text file' /dev/zero
refused ':1:1: line too long, expected at most 64 MiB' <(tr '\0' 1 < /dev/zero)
log 'rank,step,time\n0,0,1\n1,0\n'
refused '^log\.csv:3:4: 2 fields, expected 3' log.csv
log '# a remark\n0,0,412,7\n'
refused '^log\.csv:2:1: numbers, expected names of columns before them' log.csv
log 'rank,step,time\n0,0,1\n1,1,1\n'
refused '^log\.csv: no step that all 2 ranks have' log.csv
log 'rank,step,time_s\n1,0,1\n2,0,2\n'
refused '^1 of the ranks of --only-ranks are in the files, expected all' log.csv --only-ranks 0-1
log 'rank,step,loss\n0,0,1\n'
refused '^log\.csv:1:1: no column with the time of a step, expected' log.csv
log 'step,time\n0,1\n'
refused "^log\.csv:1:1: no column with the rank, and no number in the file's name, expected" log.csv
log 'rank,elapsed\n0,11\n0,12\n0,23\n0,34\n0,45\n0,56\n0,67\n0,78\n0,89\n'
refused '^log\.csv: times grow from step to step on all ranks, as a clock does' log.csv
log 'ran\0k'
refused '^log\.csv:1:4: control character, expected a text file' log.csv
log 'Start (ns),Duration (ns),CorrId,Device,Name\n1,2,3,A100 (0),gemm\n'
refused '^log\.csv: kernels from Nsight Systems; expected' log.csv
log '{"distributedInfo": {}}\n'
refused '^log\.csv: JSON without traceEvents, expected' log.csv
mkdir empty
refused '^empty: no logs or profiles in the directory, expected' empty
refused '^none: No such file' none
exit $failed
