# A sweep that is killed at any moment goes on behind its last complete row; of two that would do the
# same runs at once the second is refused.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
small_scenario
cat > w.yaml << 'END'
scenario: small.yaml
set: {steps: 300}
vary: {collective.bytes: [1KiB, 4KiB]}
repeat: 20
END
call 0 sweep w.yaml -o whole
for seconds in 0.01 0.02 0.05 0.1 0.15 0.2; do
    "$pcollsim" sweep w.yaml -o killed 2> err &
    sleep $seconds
    kill -KILL $! || true
    wait $! || true
done
call 0 sweep w.yaml -o killed
cmp whole/results.csv killed/results.csv || fail "another results.csv after SIGKILL"
[ "$(cut -c 1-16 killed/rows-1-of-1 | sort -u | wc -l)" = "$(wc -l < killed/rows-1-of-1)" ] || fail "a run was done twice"

# A last line that was cut off anywhere, or holds the zeros that a loss of power leaves.
row=$(tail -1 whole/rows-1-of-1 | wc -c)
for bytes in 1 2 100 $((row - 17)) $((row - 1)) $row $((row + 1)); do
    truncate -s -$bytes killed/rows-1-of-1
    rm killed/results.csv
    call 0 sweep w.yaml -o killed --part 1/2 # reads it
    call 0 sweep w.yaml -o killed            # writes behind it
    cmp whole/results.csv killed/results.csv || fail "$bytes bytes less: another results.csv"
done
truncate -s -50 killed/rows-1-of-1
truncate -s +5000 killed/rows-1-of-1
call 0 sweep w.yaml -o killed
cmp whole/results.csv killed/results.csv || fail "zeros: another results.csv"

# start OPTIONS...: the first run of the sweep has begun, and will not end; the process is $sweep.
cat > long.yaml << 'END'
scenario: small.yaml
vary: {steps: [100000000, 5]}
END
sweep=
trap '[ -z "$sweep" ] || kill -KILL $sweep 2> /dev/null || true' EXIT
start() {
    rm -rf long/rows-*
    env --default-signal=INT "$pcollsim" sweep long.yaml -o long "$@" 2> err-long &
    sweep=$!
    wait_until compgen -G 'long/rows-*' > /dev/null
}
start --part 1/2
call 1 sweep long.yaml -o long --part 1/2
says err 'the same part is at work in long; expected it to end first'
call 1 sweep long.yaml -o long --part 1/3
says err 'another sweep is at work in long; expected it to end first'
call 1 sweep w.yaml -o long --part 2/2
says err 'another sweep is at work in long'
call 0 sweep long.yaml -o long --part 2/2
says err '^pcollsim sweep: 1 run of other parts is missing$'
kill -KILL $sweep
wait $sweep || true
# Its lock has died with it. Ctrl-C stops what is under way.
start
# The sweep takes over the signals after it has opened its rows, and before it starts a thread.
wait_until grep -Eq '^Threads:\s+([2-9]|[0-9]{2})' "/proc/$sweep/status"
kill -INT $sweep
code=0
wait $sweep || code=$?
[ $code = 130 ] || fail "Ctrl-C: exit code $code"
says err-long '^pcollsim sweep: interrupted; the same command goes on from here$'
[ ! -e long/results.csv ] || fail "an interrupted sweep has results"
exit $failed
