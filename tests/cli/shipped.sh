# Scenarios and sweeps that come with the program are found by their names, after files of this folder.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

call 0 run microbench --set steps=2 -o microbench
call 0 run microbench --set steps=2 -o again # the folder microbench is no scenario
same microbench again
call 0 run "$PCS_SOURCE/workloads/scenarios/microbench.yaml" --set steps=2 -o named
same microbench named
call 0 sweep first --list
[ "$(wc -l < out)" = 12 ] || fail "first has $(wc -l < out) runs"

small_scenario
mv small.yaml microbench.txt
mv microbench folder
mv microbench.txt microbench
call 0 run microbench -o own
says own/scenario.yaml '^name: small$'

call 2 run microbnch
is_empty out
says err 'no file microbnch here.*expected a file or one of bench, .*did you mean microbench'
call 2 sweep frist --list
says err 'no sweep of this name.*did you mean first'
exit $failed
