#!/bin/bash
# Usage: benchmarks/mpi_jobs.sh BUILD
#
# Sets the real gains of various jobs under Open MPI over TCP beside the simulated ones, and then
# pcoll_sum beside MPI_Allreduce. It takes four minutes on test hosts, on an idle machine.
set -euo pipefail
build=$(realpath "${1:?usage: mpi_jobs.sh BUILD}")
script=$(realpath "$0")
hosts=$(dirname "$script")/../tests/hosts

# on_bed HOSTS MBIT FUNCTION ARGUMENT...
on_bed() {
    bash "$hosts/bed.sh" "$1" "$2" bash "$script" "$build" "$3" "$1" "$2" "${@:4}" < /dev/null
}

goodput() {
    awk -F, 'NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i; next } { print $at["goodput"] }' \
        "$1/summary.csv"
}

# gains HOSTS MBIT KB KIND KEYS. The simulated links have 10 Gbit/s, and carry as much more.
gains() {
    for kind in sync "$4"; do
        cat > job.yaml << END
ranks: $1
steps: 16
seed: $1$2
collective: {kind: $kind, bytes: $3kB, $5}
workload: {compute: {distribution: lognormal, median: 300ms, sigma: 0.3}}
costs: {preset: ideal}
END
        local run=("$build/pcollsim" run job.yaml -q --force)
        "$hosts/on_host.sh" h0 "${run[*]@Q} --machine mpi -o real" > /dev/null
        "${run[@]}" --set 'platform={model: flat, links: 10gbe}' \
            --set "collective.bytes=$(($3 * 10000 / $2))kB" -o simulated > /dev/null
        goodput real
        goodput simulated
    done | xargs | awk -v job="$1 hosts, $3 kB at $2 Mbit/s, $4, $5" \
        '{ printf "%6.1f %9.1f  %s\n", 100 * ($3 / $1 - 1), 100 * ($4 / $2 - 1), job }'
}

# There are fewer cores than ranks, so a rank that waits in MPI must yield its core.
step_times() {
    "$hosts/on_host.sh" h0 "mpiexec.openmpi -n $1 --mca mpi_yield_when_idle 1" \
        "${build@Q}/tests/library/step_times-openmpi"
}

if [ -n "${PCS_BED_HOSTS:-}" ]; then
    # shellcheck source=tests/hosts/open_mpi.sh
    . "$hosts/open_mpi.sh"
    seq -f 'h%g slots=1' 0 $(($3 - 1)) > /run/hostfile
    "${@:2}"
    exit
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
echo '  real simulated  gains in percent'
{
    on_bed 2 20 gains 600 solo 'schedule: auto'
    on_bed 4 25 gains 400 solo 'schedule: recursive-doubling'
    on_bed 4 100 gains 2400 majority 'buckets: 4, overlap: true'
    on_bed 5 40 gains 600 solo 'schedule: auto'
    on_bed 6 50 gains 1000 'quorum, arrivals: 4' 'schedule: swing'
    on_bed 6 50 gains 900 solo 'schedule: ring'
    on_bed 8 100 gains 1600 'quorum, arrivals: 4' 'schedule: auto'
    on_bed 8 80 gains 1600 solo 'buckets: 2'
} | awk '{ print; error = sqrt(($1 - $2) ^ 2); sum += error; if (error > worst) worst = error }
    END { printf "error in points: mean %.1f, worst %.1f\n", sum / NR, worst }'
on_bed 8 20 step_times
