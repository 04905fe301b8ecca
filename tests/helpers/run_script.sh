# Usage: run_script.sh SCRIPT [ARGUMENT]...
# Runs a script test. It fails after a failed check, also if the script then exits with success or
# as skipped, and if the check ran in a subshell or a pipeline.
set -eu
failed_checks=$(mktemp)
trap 'rm -f "$failed_checks"' EXIT

code=0
bash -c 'failed_checks=$1 && shift
. "$PCS_SOURCE/tests/helpers/failures.sh"
. "$0" "$@"
exit $((${failed:-0} ? 1 : $?))' "$1" "$failed_checks" "${@:2}" || code=$?

if [ -s "$failed_checks" ]; then
    echo "These checks failed:"
    cat "$failed_checks"
    exit 1
fi
exit "$code"
