# Sourced by the tests of the command line: what they have in common.
pcollsim="$PCS_BUILD/pcollsim"
export LC_ALL=C.UTF-8 # else gnuplot 6 has a word about the degree sign
failed=0

# shellcheck source=tests/helpers/failures.sh
. "$PCS_SOURCE/tests/helpers/failures.sh"

fail() {
    echo "FAILED at $(failure_place): $*"
    show_output
    failure_place >> "${failed_checks:-/dev/null}" # run_script.sh reads this file.
    failed=1
}

# call CODE ARGUMENTS...: runs pcollsim into the files out and err; its exit code must be CODE.
call() {
    local expected=$1 code=0
    shift
    "$pcollsim" "$@" > out 2> err || code=$?
    sed -i '/^progress: /d' err # Whether these lines appear depends on the speed of the computer.
    [ $code = "$expected" ] || fail "pcollsim $*: exit code $code, expected $expected"
}

# wait_until COMMAND...: repeats the command until it succeeds. It sets no deadline, because a busy
# machine could miss any; the test's timeout ends a hang.
wait_until() {
    until "$@"; do sleep 0.02; done
}

# says FILE PATTERN: a line of FILE matches the extended regular expression.
says() {
    grep -Eq -- "$2" "$1" || {
        fail "no line of $1 matches: $2"
        head -20 "$1"
    }
}

# says_only FILE PATTERN: FILE has one line, which matches.
says_only() {
    says "$@"
    [ "$(wc -l < "$1")" = 1 ] || fail "$1 should have one line"
}

# is_empty FILE
is_empty() {
    [ ! -s "$1" ] || {
        fail "$1 should be empty:"
        head -5 "$1"
    }
}

# same A B: the two result folders have equal data; everything that may differ is in the manifest.
same() {
    for file in steps.csv rounds.csv summary.csv scenario.yaml; do
        cmp "$1/$file" "$2/$file" || fail "$1/$file and $2/$file differ"
    done
}

# AddressSanitizer reserves terabytes of addresses, so it cannot start under ulimit -v.
can_limit_addresses() {
    [[ ${PCS_SANITIZER:-} != *address* ]]
}

# small.yaml: a run of a moment.
small_scenario() {
    cat > small.yaml << 'END'
name: small
ranks: 8
steps: 5
barrier: true
collective: {kind: solo, bytes: 4KiB}
workload:
  delay: {distribution: uniform, low: 0s, high: 100us}
END
}
