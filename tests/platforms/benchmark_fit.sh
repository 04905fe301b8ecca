# A fitted network reproduces its benchmark: in --check, in a scenario and in compare.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
# shellcheck source=tests/platforms/benchmark_output.sh
. "$PCS_SOURCE/tests/platforms/benchmark_output.sh"
rm -rf ./*

# is_near DESCRIPTION VALUE EXPECTED: within 3 %.
is_near() {
    awk -v x="$2" -v y="$3" 'BEGIN { exit !(0.97 * y <= x && x <= 1.03 * y) }' ||
        fail "$1: $2; expected $3"
}

# communicates FILE OPTION...: compares a job that hardly computes, so its step is its allreduces.
communicates() {
    job=$*
    call 0 compare '{distribution: constant, value: 1us}' --seeds 1 --machine rounds \
        --rules 'local-sgd every=1' --platform "$@"
    tr -s ' \n' ' ' < out > answer
}

# takes RULE MICROSECONDS
takes() {
    is_near "$job: $1" "$(awk -F, -v rule="$1" '$1 == rule { print 1e6 * $5 }' compare.csv)" "$2"
}

has_no_warning() {
    ! grep -Eq 'misses the benchmark|extrapolated' answer || fail "$job: $(cat answer)"
}

# ---- a line, on any number of nodes ----
for per_node in 1 4 8; do
    for nodes in 2 3 5 6 7 10 13 24 48; do
        curve 620 90 | as_nccl $((nodes * per_node)) $per_node > line.txt
        call 0 platform line.txt --check
        fits_within 6
    done
done
curve 30 5 | as_nccl 52 4 > line.txt
call 0 platform line.txt --check
fits_within 6

# The printed platform takes the benchmark's time in a scenario, also on other ranks. Between 13 and
# 16 nodes the latency beyond 16 us grows by log 16 / log 13, and the volume by (63/64) / (51/52).
curve 620 90 | as_nccl 52 4 > line.txt
for job in "52 911" "64 961"; do
    call 0 platform line.txt --check --ranks "${job% *}"
    { grep '^platform: ' out; echo "ranks: ${job% *}"; } > pasted.yaml
    printf 'steps: 3\nwarmup: 1\ncollective: {kind: sync, bytes: 25MiB}\n' >> pasted.yaml
    call 0 run pasted.yaml -o "pasted${job% *}"
    is_near "pasted for ${job% *} ranks" "$(awk -F, 'NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i; next }
        { print 1e6 * $at["latency_mean_s"] }' "pasted${job% *}/summary.csv")" "${job#* }"
done
call 0 platform line.txt --check --set costs.round=1ms
says out '^The fitted network misses the benchmark.s times by up to 1[0-9][0-9] %'

# Buckets of 16 MiB fold on 13 nodes, while the whole gradient goes around a ring.
communicates line.txt --ranks 52 --gradient 256MiB
takes sync $((16 * 806))
takes 'local-sgd every=1' 3603
has_no_warning
communicates line.txt --ranks 64 --gradient 400MiB
takes sync $((16 * 961))

# A tiny gradient shows only latency, so the links keep the rate of the large sizes: 2 * 51/52 * 90/4.
communicates line.txt --ranks 64 --gradient 64 --schedules
takes sync 669
grep -h 'between:' schedules/*.yaml | sort -u > links
says links ' 4\.41[0-9]*e\+10Bps'

# ---- a bent curve ----
{ curve 100 10 20 26; echo 134217728 8000; curve 4000 45 28 30; } | as_nccl 8 2 > bend.txt
call 0 platform bend.txt --check
fits_within 6
says out '^ +67108864 +6810\.9 us'
says out '^ +1048576 +204\.9 us'
communicates bend.txt --ranks 8 --gradient 1GiB
takes sync $((16 * 6811))
takes 'local-sgd every=1' 27861
has_no_warning
communicates bend.txt --ranks 8 --gradient 16MiB
takes sync $((16 * 205))
has_no_warning
communicates bend.txt --ranks 8 --gradient 96MiB --no-overlap
takes sync $(((6811 + 8000) / 2))
# The two GPUs of a replica send half each, around rings of 4 instead of 8 ranks.
communicates bend.txt --layout dp=4,tp=2 --gradient 1GiB
takes sync $((16 * (100 + 6711 * 6 / 7)))

# ---- what cannot be reproduced ----
communicates bend.txt --ranks 8 --gradient vgg16
says answer 'Note: The fitted network misses the benchmark.s times by [0-9]+ % for unequal buckets'
# No simulated allreduce is as fast as these 5 us for a small size.
curve 4 1000 10 30 | as_nccl 8 8 > fast.txt
call 0 platform fast.txt --check
says out '^The fitted network misses the benchmark.s times by up to'
communicates fast.txt --ranks 8 --gradient 1MiB
says answer 'misses the benchmark.s times by [0-9]+ % for allreduces of'
curve 300 20 24 30 | as_nccl 8 2 > large.txt
communicates large.txt --ranks 8 --gradient 16MiB
takes sync $((16 * 352))
says answer 'begins at 16 MiB, so the times of this job.s allreduces of 1 MiB are extrapolated'
communicates large.txt --ranks 2
says answer 'The job fits on one node'
exit "$failed"
