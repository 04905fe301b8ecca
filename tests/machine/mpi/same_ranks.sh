# Delays far apart and the same seed: the same ranks are on time in each round, whatever the machine. Real
# MPIs are those of $PCS_MPIS.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
cat > far.yaml << 'END'
name: far
ranks: 4
steps: 5
barrier: true
collective: {kind: solo, bytes: 4KiB}
workload:
  delay: {distribution: shifted, amounts: [60ms, 180ms, 0s, 120ms]}
END

# taken FOLDER: by which round each gradient was taken
taken() {
    awk -F, 'NR == 1 { for (i = 1; i <= NF; i++) c[$i] = i; next }
        { print $c["rank"], $c["step"], $c["taken_round"] }' "$1/steps.csv"
}

# On a busy machine a real rank can oversleep, so the delays grow until they decide the order.
agrees_on_mpi() {
    local ms delay
    for ms in 60 240 960 3840; do
        delay="workload.delay.amounts=[${ms}ms, $((3 * ms))ms, 0s, $((2 * ms))ms]"
        call 0 run far.yaml "${@:2}" --set "$delay" --machine mpi -o "$1" --force
        if taken "$1" | diff - expected; then return 0; fi
    done
    return 1
}

# compare NAME ARGUMENTS...: the scenario on all machines
compare() {
    local name=$1
    shift
    call 0 run far.yaml "$@" --machine built-in -o "$name"
    taken "$name" > expected
    [ "$(wc -l < expected)" = 20 ] || fail "$name: not 4 ranks with 5 steps"
    call 0 run far.yaml "$@" --machine smpi -o "$name-smpi"
    taken "$name-smpi" | diff - expected || fail "$name on smpi"
    for mpi in $PCS_MPIS; do
        export PCOLLSIM_MPI=$mpi
        agrees_on_mpi "$name-$mpi" "$@" || fail "$name on $mpi"
        says "$name-$mpi/manifest.yaml" '^machine: mpi'
    done
}

compare solo
compare majority --set collective.kind=majority
compare quorum --set collective.kind=quorum --set collective.drawn=3 --set collective.arrivals=2
cmp -s solo/steps.csv majority/steps.csv && fail "the kinds do not differ: the test shows nothing"
exit $failed
