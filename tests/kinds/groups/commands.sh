# Groups and replicas through the commands.
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf results && mkdir results

cat > job.yaml << 'END'
format: 1
ranks: 8
steps: 16
collective: {kind: sync, layers: resnet50, overlap: true}
workload: {compute: {distribution: exponential, mean: 100ms}}
END

# The stored scenario repeats its run, and the result can be read back.
repeats() {
    local name=results/$1
    shift
    call 0 run job.yaml -o "$name" "$@"
    call 0 run "$name/scenario.yaml" -o "$name-again"
    same "$name" "$name-again"
    call 0 report "$name" --detail
}
repeats wagma --set collective.kind=wagma
says results/wagma/scenario.yaml '^  group: 4$'
repeats levels --set collective.kind=hierarchical-sgd --set collective.levels=2x4/8xall
says results/levels/scenario.yaml '^  levels: 2x4/8x8$'
repeats replicas --set replica_gpus=4 --set workload.per=replica
says results/replicas/scenario.yaml '^replica_gpus: 4$'

# Keys at their default stay out of the canonical form, from which the run id is computed.
call 0 run job.yaml -o results/defaults --set replica_gpus=1 --set workload.per=gpu
if grep -E '^ *(replica_gpus|per|group|levels):' results/defaults/scenario.yaml; then
    fail "a key at its default has changed the run id"
fi

cat > sweep.yaml << 'END'
scenario: {format: 1, ranks: 8, steps: 16, collective: {kind: sync, bytes: 1MiB}}
zip:
  - ranks: [8, 16]
  - collective.kind: [wagma, hierarchical-sgd]
    collective.levels: [~, 2x4/8xall]
END
call 0 sweep sweep.yaml -o results/sweep
[ "$(grep -Ec ',(wagma|hierarchical-sgd),' results/sweep/results.csv)" = 4 ] || fail "expected 4 runs"

call 2 run job.yaml -o results/misfit --set collective.kind=wagma --set ranks=12
says err 'power of two; expected 8 or 16'

(ulimit -v 1048576 && "$pcollsim" run job.yaml -o results/large --set steps=20000 2> err)
says err 'has 1.0 GiB for it \(ulimit -v\)'
exit $failed
