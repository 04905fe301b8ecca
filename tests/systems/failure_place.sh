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

# ends_with CODE LINE: a test that consists of the line gets this exit code.
ends_with() {
    local code=0
    { head -n 2 failing.sh && echo "$2"; } > line.sh
    bash "$PCS_SOURCE/tests/helpers/run_script.sh" line.sh > log 2>&1 || code=$?
    [ "$code" = "$1" ] || fail "'$2' gave the exit code $code"
}
ends_with 0 'echo FAILED'
ends_with 77 'exit 77'
for line in 'fail x' 'fail x; exit 0' 'fail x; exit 77' '(fail x)' 'fail x | cat' 'failed=1' \
    'trap true EXIT; fail x' 'false; true' 'set +e; false'; do
    ends_with 1 "$line"
done
exit "$failed"
