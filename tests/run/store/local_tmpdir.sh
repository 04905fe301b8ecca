# Under a real MPI only rank 0 needs the scenario file, because $TMPDIR may be local to its node.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
rank=$PCS_BUILD/pcollsim-rank-mpich
if [ ! -x "$rank" ] || ! command -v mpiexec.mpich > /dev/null; then
    echo 'SKIPPED: built without MPICH'
    exit 77
fi
mkdir other-node
# MPICH's plugins leak memory.
export ASAN_OPTIONS=$ASAN_OPTIONS:detect_leaks=0
launch=(mpiexec.mpich -n 1 "$rank" small.yaml recording :
    -n 1 -wdir "$PWD/other-node" "$rank" small.yaml recording)

sed -i 's/^ranks: 8/ranks: 2/' small.yaml
"${launch[@]}" || fail 'the run failed'
[ -s recording ] || fail 'there is no recording'

# A data file that one node lacks ends all ranks with a message.
printf 'rank,step,compute_s\n0,0,0.001\n' > trace.csv
echo '  compute: {distribution: trace, file: trace.csv}' >> small.yaml
if "${launch[@]}" 2> err; then fail 'a missing trace was accepted'; fi
says err '^rank 1: .*trace.csv'
exit "$failed"
