# Runs that fail: the reason on stderr, the exit code, and nothing left behind.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
small_scenario
mkdir 'a tmp'
ln -s 'a tmp' tmp
export TMPDIR="$PWD/a tmp"
rank="$PCS_BUILD/tests/run/failing_rank"

# nothing_left WHAT
nothing_left() {
    [ -z "$(ls -d result* tmp/* 2> /dev/null)" ] || {
        fail "$1: left $(ls -d result* tmp/* 2> /dev/null)"
        rm -rf result* tmp/*
    }
}

# fails HOW CODE PATTERN: a run under smpirun
fails() {
    echo "== $1"
    PCOLLSIM_RANK=$rank PCS_TEST_FAILURE=$1 call "$2" run small.yaml --machine smpi -o result
    is_empty out
    says err "$3"
    [ "$(wc -l < err)" = 1 ] || fail "$1: $(wc -l < err) lines of messages"
    nothing_left "$1"
}

fails deadlock 1 'Deadlock detected.* (Actor|pid) [0-9]+ \(0@nid0\).* (Actor|pid) [0-9]+ \(1@nid1\)'
if grep -q '(2@nid2)' err; then fail "a rank that is not blocked is named"; fi
fails abort 1 'the second rank does not like this.*MPI_Abort'
fails crash 1 'signal 9, as the system does when memory runs out'
fails full 1 'No space left on device'
fails refuse 2 'no result'
fails unfinished 1 'no result'
fails nothing 1 'no result'

# An old result survives a failed run.
call 0 run small.yaml -o result
cp result/manifest.yaml before
PCOLLSIM_RANK=$rank PCS_TEST_FAILURE=abort call 1 run small.yaml --machine smpi -o result --force
cmp before result/manifest.yaml || fail "the old result is gone"
rm -r result

# processes PARENT GROUP: those that live, both given as patterns. A zombie does not live.
processes() {
    cat /proc/[0-9]*/stat 2> /dev/null | sed 's/^\([0-9]*\) .*) /\1 /' |
        awk -v p="^$1\$" -v g="^$2\$" '$2 != "Z" && $3 ~ p && $4 ~ g { print $1 }'
}

is_recording() {
    [ -s "$(echo tmp/*/recording)" ]
}

# start ARGUMENTS...: a long run under smpirun; its process is $pid, smpirun's group $group.
start() {
    # A shell has its background jobs ignore SIGINT; env undoes that.
    env --default-signal=INT "$pcollsim" run small.yaml --machine smpi -o result "$@" > out 2> err &
    pid=$!
    wait_until is_recording
    group=$(processes "$pid" '[0-9]+')
    [ -n "$group" ] || fail "there is no simulation"
}

has_ended() {
    [ -z "$(processes '[0-9]+' "$group")" ]
}

# A process that was killed takes a moment to disappear.
simulation_ends() {
    echo "$1: waiting for the simulation to end"
    wait_until has_ended
}

# Told to end: the simulation is killed, nothing is left, and the exit code says so.
for signal in INT TERM; do
    PCOLLSIM_RANK=$rank PCS_TEST_FAILURE=hang start
    kill -$signal $pid
    code=0
    wait $pid || code=$?
    expected=$((128 + $(kill -l $signal)))
    [ $code = $expected ] || fail "SIG$signal: exit code $code, expected $expected"
    says err 'interrupted'
    simulation_ends "SIG$signal"
    nothing_left "SIG$signal"
done

# While a run lives, no other gets its name. Killed without a word, its simulation goes as well, and the
# next run sweeps up.
start --set steps=100000
for how in '' --force --dry-run; do
    call 2 run small.yaml -o result $how
    says err 'another process is making result$'
done
kill -KILL $pid
wait $pid || true
simulation_ends SIGKILL
[ "$(ls -d result*)" = result.tmp-run ] || fail "SIGKILL: left $(ls -d result*)"
call 0 run small.yaml -o result
[ "$(ls -d result*)" = result ] || fail "the next run left $(ls -d result*)"
rm -r result tmp/*

# A program that is not there.
PCOLLSIM_RANK=/no/such/program call 1 run small.yaml --machine smpi -o result
says err '/no/such/program: cannot open'
nothing_left "a program that is not there"

# limited LIMIT VALUE PATTERN ARGUMENTS...: through a pipe, as no file may grow under ulimit -f 0.
limited() {
    local limit=$1 value=$2 pattern=$3
    shift 3
    (ulimit "$limit" "$value" && exec "$pcollsim" run small.yaml -o result "$@" 2>&1) | cat > err
    [ "${PIPESTATUS[0]}" = 1 ] || fail "ulimit $limit $value: not exit code 1"
    says err "$pattern"
    nothing_left "ulimit $limit $value $*"
}
for machine in built-in smpi; do
    limited -n 5 'Too many open files' --machine $machine
    limited -f 0 'File too large' --machine $machine
    limited -f 64 'File too large' --machine $machine --set ranks=200 --set steps=20
done

# A run longer than the clock can tell is refused by the ranks, not left to come out wrong.
call 1 run small.yaml --set 'workload.delay={distribution: constant, value: 5000000s}' -o result
says err 'simulated time passes 4e6 s'
nothing_left "a run beyond the clock"

exit $failed
