# A failing script test prints its file, its line and the output of the command.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

cat > failing.sh << 'END'
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
call 0 --version
says out 'no such text'
test -d missing
END
! bash failing.sh > log 2>&1 || fail 'the script passed'
says log '^FAILED at failing.sh:4 > tests/helpers/checks.sh:[0-9]+: no line of out matches: no such text'
says log '^pcollsim [0-9]'
says log '^FAILED at failing.sh:5: exit code 1 of: test -d missing'
exit "$failed"
