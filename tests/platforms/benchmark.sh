# A cluster from benchmark output: made-up clusters with known times, in the layouts of both tools.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
# shellcheck source=tests/platforms/benchmark_output.sh
. "$PCS_SOURCE/tests/platforms/benchmark_output.sh"
rm -rf ./*

# nccl RANKS PER_NODE [BUS_FACTOR]: 150 us of latency and a bus bandwidth of 30 GB/s in place.
nccl() {
    curve 150 "$(awk -v n="$1" 'BEGIN { print 15 * n / (n - 1) }')" 3 32 | as_nccl "$@"
}

for job in "8 8" "16 8" "24 8" "40 4" "4 1" "128 8" "32 8"; do
    nccl "${job% *}" "${job#* }" > nccl.txt
    call 0 platform nccl.txt --check
    fits_within 6
done
says out '^all_reduce_perf, 32 ranks on 4 nodes: an allreduce takes 150 us \+ size / 15\.5 GB/s'
mv out expected

# Launcher prefixes, debug lines, Windows line ends and the columns of older versions.
for edit in 's/^/[1,0]<stdout>:/' 's/^/ 0: /' 's/$/\r/' 'a n0:1:1 [0] NCCL INFO comm 0x1 rank 0' \
    's/ /\xc2\xa0/g' 's/.*/\x1b[32m&\x1b[0m/' 's/ root / /; s/ -1 / /; s/Group  0 //; s/#wrong/error/g'; do
    sed "$edit" nccl.txt > other.txt
    call 0 platform other.txt --check
    cmp out expected || fail "another result after $edit"
done
# A row counts with its only result, and is skipped without any.
sed -E '/^#/!s/( +[^ ]+){4} *$//' nccl.txt > first.txt
call 0 platform first.txt --check
says out '^all_reduce_perf, 32 ranks on 4 nodes: '
grep -q Incomplete out && fail "rows with one result are skipped"
sed -E '$s/( +[^ ]+){7} *$//' < <(grep -v '^# *\(Out\|Avg\|$\)' nccl.txt) > cut.txt
call 0 platform cut.txt --check
says out '^Incomplete rows .*: 1\.$'
says out '15\.5 GB/s'

nccl 32 8 1 > reduce-scatter.txt
refuses reduce-scatter.txt '^reduce-scatter\.txt:[0-9]+:1: .* not those of an allreduce on 32'
sed 's/ sum / none /' nccl.txt > gather.txt
refuses gather.txt 'reduces nothing'
sed '9s/Rank  8/Rank  0/' nccl.txt > no-mpi.txt
refuses no-mpi.txt ':9:1: rank 0 is on two hosts'
sed '2s/Group  0/Group  1/' nccl.txt > split.txt
refuses split.txt NCCL_TESTS_SPLIT
sed 5d nccl.txt > gap.txt
refuses gap.txt 'rank 4 is missing'
head -45 nccl.txt > small.txt
refuses small.txt 'no size reaches 1 MiB'
refuses nccl.txt 'lists 32 ranks' --benchmark-ranks 16
nccl 8 8 > one-node.txt
refuses one-node.txt 'cannot tell .* single node' --ranks 16

curve 60 2 2 20 | as_osu > osu.txt
refuses osu.txt 'give --benchmark-ranks and --benchmark-nodes'
call 0 platform osu.txt --check --benchmark-ranks 16 --benchmark-nodes 4
says out '60 us \+ size / 2 GB/s'
says out 'ends at 1 MiB, .* extrapolated'
fits_within 6
sed s/Allreduce/Allgather/ osu.txt > allgather.txt
refuses allgather.txt 'no allreduce times' --benchmark-ranks 16 --benchmark-nodes 4
exit "$failed"
