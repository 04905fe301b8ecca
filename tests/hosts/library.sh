#!/bin/bash
# Runs libpcoll and the machine mpi across four test hosts, with Open MPI over TCP. MPICH 4.0 can
# hang in MPI_Finalize on such a network.
set -euo pipefail
here=$(dirname "$(realpath "$0")")
if [ -z "${PCS_BED_HOSTS:-}" ]; then
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    cd "$work"
    bash "$here/bed.sh" 4 100 bash "$here/library.sh"
    exit
fi

# shellcheck source=tests/hosts/open_mpi.sh
. "$here/open_mpi.sh"

fail() {
    echo "FAILED: $*" >&2
    exit 1
}

bytes_on_links() {
    ip netns exec switch cat /proc/net/dev | awk '/port/ { sum += $2 } END { print sum }'
}

# run_scenario RANKS OUTPUT. Only h0 sees the temporary directory.
run_scenario() {
    "$here/on_host.sh" h0 "TMPDIR=/run/local ${PCS_BUILD@Q}/pcollsim run job.yaml --machine mpi" \
        "--set ranks=$1 -o $2"
    [ "$(tail -n +2 "$(find "$2" -name steps.csv)" | wc -l)" = $(($1 * 16)) ] ||
        fail "$2 lacks steps"
}

printf 'h%d slots=1\n' 0 1 2 3 >/run/hostfile
"$here/on_host.sh" h0 "${PCS_MPIEXEC@Q} -n 4 ${PCS_EXAMPLE@Q}" | tee example.txt
awk '$1 == "loss" && $2 < 0.1 { found = 1 } END { exit !found }' example.txt ||
    fail "the example has not learned"

cat >job.yaml <<'YAML'
format: 1
ranks: 4
steps: 16
warmup: 0
collective: {kind: solo, bytes: 100000}
workload: {compute: {distribution: lognormal, median: 20ms, sigma: 0.3}}
output: {trace: steps}
YAML
before=$(bytes_on_links)
run_scenario 4 here
# In each of 16 rounds the ranks together send at least 2 (P - 1) times the vector.
(($(bytes_on_links) - before > 16 * 6 * 100000)) || fail "the sums did not cross the links"

printf 'h%d slots=1\n' 1 2 3 >/run/hostfile
run_scenario 3 elsewhere
