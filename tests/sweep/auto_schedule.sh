# A sweep of release 1.0.0 is collected although `schedule: auto` chooses differently today, and is
# repeated with today's choice.
# auto_schedule/rows-1-of-1 was written by that release.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
cp "$PCS_SOURCE/tests/sweep/auto_schedule/gpus.yaml" .
mkdir old
cp "$PCS_SOURCE/tests/sweep/auto_schedule/rows-1-of-1" old
cp -r old resumed
cp -r old explicit
id=$(grep ',200,sync,' old/rows-1-of-1 | cut -d, -f1)

call 0 sweep gpus.yaml -o old --collect
says old/results.csv "$id,.*two-level"
call 0 sweep gpus.yaml --scenario "$id"
says out 'schedule: two-level'

call 0 sweep gpus.yaml -o resumed
says err '2 runs, 2 to do$'
says resumed/results.csv '^200,.*,mixed-radix,'
! grep "$id" resumed/results.csv || fail "the sweep kept the old row"
says resumed/results-before-1.csv "$id,.*two-level"

call 1 sweep gpus.yaml -o explicit --set collective.schedule=mixed-radix --collect
says err '2 runs are missing'
exit "$failed"
