#!/bin/bash
# Usage: benchmarks/mpi_hosts.sh PCOLLSIM
#
# Sets real steps of Open MPI over TCP, on 8 test hosts with links of 20 Mbit/s, beside simulated ones.
# It takes four minutes, on an idle machine.
set -euo pipefail
pcollsim=$(realpath "$(command -v "${1:?usage: mpi_hosts.sh PCOLLSIM}")")
script=$(realpath "$0")
hosts=$(dirname "$script")/../tests/hosts
if [ -z "${PCS_BED_HOSTS:-}" ]; then
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    cd "$work"
    bash "$hosts/bed.sh" 8 20 bash "$script" "$pcollsim"
    exit
fi
# shellcheck source=tests/hosts/open_mpi.sh
. "$hosts/open_mpi.sh"
printf 'h%d slots=1\n' {0..7} > /run/hostfile

cat > job.yaml << 'END'
ranks: 8
steps: 32
collective: {kind: sync, bytes: 512kB}
workload: {compute: {distribution: lognormal, median: 500ms, sigma: 0.3}}
costs: {preset: ideal}
END

# figures FOLDER: the step of the slowest rank, and the share of gradients that are on time.
figures() {
    awk -F, 'NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i; next }
        { printf "%.3f,%.2f", 1 / $at["throughput_slowest"], $at["active_mean"] / 8 }' "$1/summary.csv"
}

# measure SCHEDULE KIND [OPTION...]. The simulated links are 500 times as fast, and carry as much more.
measure() {
    local run=("$pcollsim" run job.yaml -q --force --set "collective.schedule=$1"
        --set "collective.kind=$2" "${@:3}")
    "$hosts/on_host.sh" h0 "${run[*]@Q} --machine mpi -o real" > /dev/null
    "${run[@]}" --set 'platform={model: flat, links: 10gbe}' --set collective.bytes=256MB \
        -o simulated > /dev/null
    echo "$1,$2,$(figures real),$(figures simulated)"
}

echo schedule,kind,real_step_s,real_on_time,simulated_step_s,simulated_on_time
measure rabenseifner sync
measure rabenseifner quorum --set collective.arrivals=6
measure rabenseifner majority
measure rabenseifner solo
measure ring sync
measure ring solo
