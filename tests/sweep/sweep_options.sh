# Ranges, machines, limits, and runs that the user's own scheduler starts.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

# expands CODE KEY RANGE
expands() {
    echo "{scenario: small.yaml, vary: {$2: {$3}}}" > range.yaml
    call "$1" sweep range.yaml --list
    listed=$(cut -d= -f2 out | xargs)
}
expands 0 ranks 'from: 2, to: 20, factor: 2'
equal "$listed" '2 4 8 16'
expands 0 collective.bytes 'from: 1KiB, to: 3KiB, step: 1024'
equal "$listed" '1024 2048 3072'
expands 0 costs.call 'from: 0, to: 300ms, step: 0.1s'
equal "$listed" '0s 0.1s 0.2s 0.3s'
for range in 'to: 1, step: 1' 'to: 4, step: 0' 'to: 4, factor: 1' 'to: 4s, step: 1' 'to: 4' \
    'to: 4, step: 1, factor: 2' 'to: 4, step: 1e-9' 'to: [4], step: 1'; do
    expands 2 ranks "from: 2, $range"
    says err '^range.yaml:1:[0-9]+: .*expected'
done

# has_barrier VALUES TEXT: only the key format selects the defaults of release 0.1.0.
has_barrier() {
    echo "{scenario: {ranks: 2, steps: 2, collective: {kind: solo, bytes: 4}}, $2}" > d.yaml
    rm -rf defaults
    call 0 sweep d.yaml -o defaults
    equal "$(values defaults/results.csv barrier)" "$1"
    lacks err note
}
range='vary: {ranks: {from: 2, to: 3, step: 1}}'
has_barrier 'absent absent' "$range"
has_barrier 'absent absent' "$range, format: 1"
has_barrier 'true true' "$range, format: 0"
has_barrier 'true true' \
    'format: 0, zip: {collective.kind: [solo, quorum], collective.candidates: [~, 2]}'
has_barrier absent 'slurm: {chunk: 2}'

# Rows of different machines are never mixed.
echo '{format: 1, scenario: small.yaml, set: {barrier: false}, vary: {ranks: [2, 4]}}' > w.yaml
for machine in rounds built-in smpi; do
    to_do 2 w.yaml -o machines --machine $machine
    equal "$(values machines/results.csv machine)" "$machine $machine"
    call 0 run w.yaml -o $machine --machine $machine
    says $machine/manifest.yaml "^machine: $machine$"
    says $machine/scenario.yaml '^barrier: false$'
done
PCOLLSIM_RANK=other to_do 2 w.yaml -o machines --keep-runs
says err 'built-in does not use PCOLLSIM_RANK'
equal "$(find machines/runs -name steps.csv | wc -l)" 2
call 2 sweep w.yaml -o none --machine rounds --set collective.kind=mpi
call 2 sweep w.yaml -o none --machine smpi --set platform.preset=h100-ndr
says err 'machine built-in only'
call 2 sweep w.yaml -o none --set ranks=3
says err 'the sweep varies ranks'

# This run would take hours. Stopped ranks do not free their memory (docs/reference/sweep-files.md).
echo '{scenario: small.yaml, set: {ranks: 256, steps: 100000, collective.schedule: ring}}' > long.yaml
ASAN_OPTIONS=$ASAN_OPTIONS:detect_leaks=0 call 1 sweep long.yaml -o long --time-limit 50ms
says long/failed.csv 'longer than the time limit of 0.05 s,1,'
says "long/$(values long/failed.csv log)" 'time limit'
# Two small runs fit one after the other. The large one is tried again without --retry.
echo '{scenario: small.yaml, set: {steps: 2}, vary: {ranks: [2, 512, 4]}}' > large.yaml
call 1 sweep large.yaml -o large --memory 8MiB -j 3 --time-limit 10000s
equal "$(values large/results.csv ranks)" '2 4'
to_do 1 large.yaml -o large

call 0 sweep w.yaml -o "it's own" --dry-run
mv out commands
head -1 commands | sh > /dev/null
call 1 sweep w.yaml -o "it's own" --collect
equal "$(values "it's own/results.csv" ranks)" 2
tail -n +2 commands | sh > /dev/null
call 0 sweep w.yaml -o "it's own" --collect
identical "it's own/results.csv" machines/results.csv

call 0 run small.yaml --bracket -o both/
call 0 run small.yaml --set platform.rendering=minimal -o minimal
same minimal both-minimal
says both-spread/scenario.yaml 'rendering: spread'
exit "$failed"
