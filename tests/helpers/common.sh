# Sourced by the tests of stored results, and by others that need these checks. Each starts in an
# empty directory with small.yaml.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
small_scenario

# to_do N ARGUMENTS...: the sweep succeeds after doing N runs.
to_do() {
    call 0 sweep "${@:2}"
    says err "runs?, $1 to do$"
}

# lacks FILE PATTERN
lacks() {
    [ -f "$1" ] || fail "$1 is missing"
    if grep -E -- "$2" "$1"; then fail "$1 matches: $2"; fi
}

# equal ACTUAL EXPECTED
equal() {
    [ "$1" = "$2" ] || fail "got '$1', expected '$2'"
}

# near ACTUAL EXPECTED TOLERANCE: all three are expressions of awk.
near() {
    awk "BEGIN { exit !((($1) - ($2)) ^ 2 <= ($3) ^ 2) }" ||
        fail "got $1, expected $2 within $3"
}

identical() {
    cmp "$1" "$2" || fail "$1 and $2 differ"
}

# values FILE COLUMN: the column of a CSV file without quotes, on one line.
values() {
    awk -F, -v name="$2" 'NR == 1 { for (i = 1; i <= NF; i++) if ($i == name) at = i; next }
        { print at ? $at : "absent" }' "$1" | paste -sd ' '
}
