# Sourced by the tests of benchmarks: the output of made-up clusters, in the layouts of the tools.

# curve LATENCY_US GB_PER_S [FIRST_POWER LAST_POWER]: lines of a size and its time in us.
curve() {
    awk -v a="$1" -v b="$2" -v first="${3:-20}" -v last="${4:-30}" 'BEGIN {
        for (k = first; k <= last; k++)
            printf "%.0f %.2f\n", 2 ^ k, a + 2 ^ k / b / 1e3
    }'
}

# as_nccl RANKS PER_NODE [BUS_FACTOR]: a curve on standard input. Out of place takes twice as long.
as_nccl() {
    awk -v n="$1" -v g="$2" -v bus="${3:-2}" 'BEGIN {
        for (r = 0; r < n; r++)
            printf "#  Rank %2d Group  0 Pid %6d on n%d device %2d [0x07] GPU\n", r, r, r / g, r % g
        print "#  size count type redop root time algbw busbw #wrong time algbw busbw #wrong"
        f = bus * (n - 1) / n
    }
    {
        a = $1 / $2 / 1e3
        printf "%12.0f %12.0f float sum -1 %.1f %.2f %.2f 0 %.1f %.2f %.2f 0\n",
            $1, $1 / 4, 2 * $2, a / 2, f * a / 2, $2, a, f * a
    }'
}

as_osu() {
    printf '# OSU MPI Allreduce Latency Test v7.3\n# Datatype: MPI_INT.\n# Size  Avg Latency(us)\n'
    awk '{ printf "%-10s%20.2f\n", $1, $2 }'
}

# as_imb BENCHMARK PROCESSES
as_imb() {
    printf '#-----\n# Benchmarking %s \n# #processes = %d \n#-----\n' "$1" "$2"
    echo '       #bytes #repetitions  t_min[usec]  t_max[usec]  t_avg[usec]'
    echo '            0         1000         0.03         0.04         0.03'
    awk '{ printf "%13s%13d%13.2f%13.2f%13.2f\n", $1, 20, $2 / 2, $2 * 2, $2 }'
    echo
}

# fits_within PERCENT: what --check has printed.
fits_within() {
    awk -v limit="$1" '$1 == "worst:" { ok = $2 * $2 <= limit * limit } END { exit !ok }' out ||
        fail "the fit is not within $1 %: $(cat out)"
}

# refuses FILE PATTERN [OPTION...]
refuses() {
    call 2 platform "$1" --check "${@:3}"
    says err "$2"
}
