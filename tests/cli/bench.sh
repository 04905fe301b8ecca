# The command runs, and its figures are in order; no figure is held against a clock.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
mkdir 'a tmp'
export TMPDIR="$PWD/a tmp"
call 0 bench --ranks 64 --repetitions 2 --markdown
says out '^SMPI takes [0-9.]+ to [0-9.]+ times the processor time of the built-in machine'
says out '^\| network \| kind \| ranks \| built-in \|'
[ "$(grep -cE '^\| (flat|aries) \| (sync|solo) \| 64 \| [0-9.e-]+ s \|' out)" = 4 ] ||
    fail "expected two networks with two kinds each"
PCOLLSIM_RANK=/no/such/program call 1 bench --ranks 64 --repetitions 1
says err '^pcollsim bench: no result: .*/no/such/program'
is_empty out
call 2 bench --ranks 1024x
call 2 bench --repetitions 0
[ -z "$(ls "$TMPDIR")" ] || fail "left $(ls "$TMPDIR")"
exit $failed
