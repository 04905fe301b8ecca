# A sweep of release 1.0.0 keeps its rows although `schedule: auto` chooses differently today.
# auto_schedule/rows-1-of-1 was written by that release.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
cp "$PCS_SOURCE/tests/studies/sweep/auto_schedule/gpus.yaml" .
mkdir old
cp "$PCS_SOURCE/tests/studies/sweep/auto_schedule/rows-1-of-1" old
cp -r old explicit
id=$(grep ',200,sync,' old/rows-1-of-1 | cut -d, -f1)

call 0 sweep gpus.yaml -o old
says old/results.csv "$id,.*two-level"
call 0 sweep gpus.yaml --scenario "$id"
says out 'schedule: two-level'
call 0 sweep gpus.yaml -o old --redo-stale
says old/results.csv mixed-radix
! grep "$id" old/results.csv || fail "--redo-stale kept the old row"

call 0 sweep gpus.yaml -o explicit --set collective.schedule=mixed-radix
! grep two-level explicit/results.csv || fail "an old row stands for an explicit schedule"
exit "$failed"
