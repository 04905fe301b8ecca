#!/bin/sh
# Stands in for smpirun in the tests of libpcoll. It fails if SMPI logs a warning or an error that
# does not match the extended regular expression in PCS_EXPECTED_LOG.
log=$(mktemp)
trap 'rm -f "$log"' EXIT

"$PCS_PLAIN_SMPIRUN" "$@" 2> "$log"
code=$?
cat "$log" >&2
if grep -aE '/(WARNING|ERROR)] ' "$log" | grep -Evq -- "${PCS_EXPECTED_LOG:-^$}"; then
    echo "FAILED: SMPI has logged an unexpected warning" >&2
    exit 1
fi
exit "$code"
