# The machine mpi on the command line: what it does not do is refused, a run that fails says so, and the
# simulation stands beside it.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
small_scenario

call 2 run small.yaml --machine mpi --set collective.kind=oktopk -o x
says err '^a sparse collective.kind: only on the simulated machines built-in and smpi$'
call 2 run small.yaml --machine mpi -o x \
    --set 'collective={kind: solo, bytes: 4KiB, sparse: topka, late: replace}'
says err '^collective.sparse: only on the simulated machines'
PCOLLSIM_MPI=another call 2 run small.yaml --machine mpi -o x
says err 'needs MPICH or Open MPI'
[ -n "$PCS_MPIS" ] || exit 77

call 0 run small.yaml -o simulated
for mpi in $PCS_MPIS; do
    export PCOLLSIM_MPI=$mpi
    for kind in solo mpi; do
        call 0 run small.yaml --machine mpi --set collective.kind=$kind --set collective.buckets=1 -o "$mpi-$kind"
        [ "$(wc -l < "$mpi-$kind/steps.csv")" = 41 ] || fail "$mpi, $kind: not 8 ranks with 5 steps"
        # A real run has no network.
        [ "$(cut -d, -f36 "$mpi-$kind/summary.csv" | xargs)" = network ] ||
            fail "$mpi, $kind: the summary names a network"
    done
    call 0 report simulated "$mpi-solo"
    says out '^simulated '
    says out '^mpi '
done

unset PCOLLSIM_MPI

# Where all wait for all, real and simulated ranks learn the same, to the last digit.
cat > train.yaml << 'END'
name: train
ranks: 4
steps: 30
train: {model: softmax, dimensions: 8, points: 256, batch: 32, rate: 0.5, eval_points: 100, eval_every: 10}
collective: {kind: sync, type: float64}
workload:
  delay: {distribution: uniform, low: 0s, high: 1ms}
END
for machine in built-in mpi; do
    call 0 run train.yaml --machine $machine -o "train-$machine"
    cut -d, -f1,3- "train-$machine/training.csv" > "training-$machine"
done
[ "$(wc -l < training-mpi)" = 5 ] || fail "no 4 rows of training"
diff training-built-in training-mpi || fail "real ranks learn something else"

call 0 validate real -q
says out '^majority +[0-9.]+ +16.5 '
call 2 validate real --markdown
exit $failed
