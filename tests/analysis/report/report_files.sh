# pcollsim report --timeline, and SimGrid's own trace as docs/reference/plots.md describes it.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
small_scenario
call 0 run small.yaml -o solo
call 0 run small.yaml --set seed=2 --set collective.bytes=64KiB -o other
call 0 run small.yaml --set output.trace=rounds -o rounds
call 0 run small.yaml --set output.trace=summary -o summary

# Timelines.
call 0 report solo --timeline solo.json
is_empty out
[ "$(grep -c '"name":"wait"' solo.json)" = 40 ] || fail "calls of the timeline"
[ "$(grep -c '"ph":"b"' solo.json)" = 5 ] || fail "rounds of the timeline"
call 0 report solo --timeline -
cmp -s out solo.json || fail "the timeline on stdout"
call 0 report rounds --timeline rounds.json
says err 'rounds: no steps.csv'
[ "$(grep -c '"ph":"b"' rounds.json)" = 5 ] || fail "rounds alone"
call 2 report summary --timeline none.json
says err 'timeline: 1 run without traces; expected one with output.trace steps or rounds'
call 2 report solo other --timeline none.json
says err 'timeline: 2 runs; expected one'
[ ! -e none.json ] || fail "none.json was written"
call 2 report solo --timeline /dev/null/x.json
says err 'cannot make the directory /dev/null: Not a directory'

# The trace of SimGrid: a container for each rank and its helper, and the result is the same.
call 0 run small.yaml -o untraced --machine smpi
call 0 run small.yaml -o traced --dry-run
(cd traced && sh -c "$(sed 's/smpirun /smpirun -trace -trace-file run.trace /' ../out)" > ../log 2>&1) ||
    fail "the traced run"
[ "$(grep -c '^6 .*"rank-' traced/run.trace)" = 16 ] || fail "containers of the trace"
messages=$(awk -F, 'NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i } NR == 2 { print $at["messages"] }' \
    traced/result/summary.csv)
[ "$(grep -c '^15 .* PTP ' traced/run.trace)" -ge "$messages" ] || fail "messages in the trace"
cmp -s untraced/steps.csv traced/result/steps.csv || fail "tracing changes the result"
exit $failed
