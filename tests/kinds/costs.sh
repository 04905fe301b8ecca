# What each key of `costs` adds to a call, against times worked out by hand.
#
# One call on 4 ranks, with the costs `ideal` but for one. Every cost is 100 ms for each time that it
# is paid: a call, a notice or a round; the 4,096 bytes or 1,024 elements of a gradient. A run with
# costs `ideal` says what the network takes, which is subtracted; 10 us are left for messages that
# then meet others under way.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
cat > one.yaml << 'END'
ranks: 4
steps: 1
platform: {model: flat, links: edr}
collective: {kind: sync, bytes: 4096}
costs: {preset: ideal}
END
byte=24.4140625us     # 100 ms / 4096
element=97.65625us    # 100 ms / 1024
comparison=9.765625us # 100 ms / (1024 log2 1024)
late='workload.delay={distribution: linear-skew, step: 10s}'

# times SETS...: latency of the first rank and of the last, whose work before its call comes third
times() {
    call 0 run one.yaml "$@" -o run
    awk -F, 'NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i; next }
             { last = $at["return_s"] - $at["arrive_s"]; work = $at["compute_s"] }
             NR == 2 { first = last }
             END { printf "%.9f %.9f %.9f\n", first, last, work }' run/steps.csv
    rm -r run
}

# adds KEY VALUE FIRST LAST WORK SETS...: how many times 100 ms the cost adds to each of times()
adds() {
    local key=$1 value=$2 expected="$3 $4 $5"
    shift 5
    echo "$(times "$@") $(times "$@" --set "costs.$key=$value") $expected" | awk '{
        for (i = 1; i <= 3; i++) {
            off = $(i + 3) - $i - 0.1 * $(i + 6)
            bad += off > 1e-5 || off < -1e-5
            printf "%.6f ", ($(i + 3) - $i) / 0.1
        }
        exit bad > 0 }' > added || fail "$* with costs.$key: $(cat added)times 100 ms, expected $expected"
}

# All ranks call at once, and each carries out its own part of the round: 2 exchanges, each of which
# ends with a block that is noticed and added. By default, it copies nothing.
while read -r key value in_place copying; do
    adds "$key" "$value" "$in_place" "$in_place" 0
    adds "$key" "$value" "$copying" "$copying" 0 --set collective.in_place=false
done << END
call     100ms 1 1
notice   100ms 2 2
copy_in  $byte 0 1
round    100ms 1 1
take     $byte 1 1
reduce   $byte 2 2
copy_out $byte 0 1
END

# Rank 0 calls and starts the round; the helpers of the others, which still work, do their part.
# Notices: the token reaches rank 3 by way of rank 1, its block rank 0 by way of rank 2, 4 in a row.
# A late call pays for itself only. A helper without a core of its own prolongs its rank's work.
while read -r key value first last work; do
    adds "$key" "$value" "$first" "$last" "$work" --set collective.kind=solo --set "$late" \
        --set costs.progress=shared
    adds "$key" "$value" "$first" "$last" 0 --set collective.kind=solo --set "$late"
done << END
call     100ms 1 1 0
notice   100ms 4 0 0
copy_in  $byte 1 1 0
round    100ms 1 0 1
take     $byte 1 0 1
reduce   $byte 2 0 2
copy_out $byte 1 1 0
END

# Both ranks call at once. Rank 0, which the draw has first, notices the report, rank 1 the
# token, and then each the block of the other: nobody looks for it before the round.
adds notice 100ms 3 3 0 --set ranks=2 \
    --set 'collective={kind: quorum, drawn: 2, arrivals: 2, bytes: 4096}'

# The library's allreduce adds 2 blocks, and has no other costs.
adds reduce $byte 2 2 0 --set collective.kind=mpi

# Sparse kinds. Dense: halves and quarters are exchanged, added, and exchanged again. TopkA selects
# exactly, Gaussiank looks at all elements for their moments and to compare them. Its nudging
# counts them once more for each correction, of which vgg makes at most 20. Such heavy tails need all.
sparse() {
    local kind=$1 key=$2 value=$3 times=$4
    adds "$key" "$value" "$times" "$times" 0 --set "collective={kind: $kind, bytes: 4096}" "${@:5}"
}
sparse dense call 100ms 1
sparse dense reduce $byte 0.75
sparse dense staging $byte 1.5
sparse topka select $comparison 1
sparse gaussiank scan $element 2 --set collective.nudging=none
sparse gaussiank scan $element 22 --set 'gradients={values: student-t, freedom: 1}'
adds select $comparison 1 1 0 --set 'collective={kind: sync, sparse: topka, late: replace, bytes: 4096}'
exit $failed
