# With many buckets in flight the built-in machine shares links between groups of messages. The
# expected times are those of SMPI, which has a rate for each single message.
set -eu

# check PRESET RANKS COLLECTIVE SECONDS: compares the mean return time of all calls, within 1 ns.
check() {
    "$PCS_BUILD/pcollsim" run bench --set "ranks=$2" --set steps=3 --set "platform={preset: $1}" \
        --set "collective={$3, buckets: 70, bytes: 20MB, payload: phantom}" \
        --set output.trace=steps --force -o result > out
    awk -F , -v expected="$4" 'NR > 1 { sum += $6 } END {
        mean = sum / (NR - 1)
        printf "%.12f, expected %.12f\n", mean, expected
        exit !((mean - expected) ^ 2 < 1e-18) }' result/steps.csv
}

check ethernet-leaf-spine 5 'kind: sync, schedule: ring, in_place: false' 0.056946042605
check ethernet-leaf-spine 5 'kind: sync, schedule: ring' 0.061041244951
check edr-fat-tree 8 'kind: solo, schedule: rabenseifner, overlap: true' 0.013727261433
check daint-like 6 'kind: quorum, arrivals: 2, grace: 200us, grace_from: first, schedule: rabenseifner' 0.025401817376
