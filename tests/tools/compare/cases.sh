# Realistic jobs whose right answers are known from the whole job, from an independent recurrence,
# from a closed form or from the authors of a trace.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
python3 "$PCS_SOURCE/tests/tools/compare/make_cases.py" .
data=$PCS_SOURCE/workloads/data/stragglers
half='quorum 50%'

run() {
    job=$*
    call 0 compare --seeds 1 "$@"
    tr -s ' \n' ' ' < out > answer
}
# within RULE COLUMN FACTOR LOW HIGH: a cell of compare.csv, times FACTOR, lies in this range.
within() {
    awk -F, -v rule="$1" -v column="$2" -v factor="$3" -v low="$4" -v high="$5" '
        $1 == rule && $column != "" { x = factor * $column; good = low <= x && x <= high }
        END { print x; exit !good }' compare.csv > value ||
        fail "$job: column $2 of $1 is $(cat value); expected $4 to $5"
}
gain() { within "$1" 12 100 "$2" "$3"; }
step() { within sync 5 1 "$1" "$2"; }

# ---- replicas ----
# The independent recurrence sends a small gradient whole, hence --no-overlap here and below.
run "$data/replicas.csv" --seeds 20 --no-overlap --platform h100-ndr # Only chance is open.
step 9.12 9.14
gain "$half" 22 24
within "$half" 3 100 18 21
within "$half" 4 100 25 28
gain 'sync balanced' 30 32
says out '^> 26 \(quorum 80%\)'
run "$data/replicas.csv" --ranks 64 --no-overlap
gain "$half" 26 28
# The authors give 2.21 s and 18 %, 46.6 s and 97 %, 9.11 s and 54 %.
run "$data/compute-ST.csv" --layout pp=4,dp=2 --micro-batches 4
step 1.989 2.431
gain 'sync balanced' 8 28
run "$data/compute-AR.csv" --layout pp=4,dp=4 --micro-batches 32
step 41.94 51.26
gain 'sync balanced' 87 107
says answer '^Fix replica 0.* rank 0 takes'
run "$data/steps.csv" --layout pp=2,dp=32 --micro-batches 8
step 8.199 10.021
gain 'sync balanced' 44 64
run "$data/compute-ST.csv"
says answer 'at most 30 to 41 %.*--layout pp=4,dp=2'
for log in shards shards-replicas; do
    run $log.csv --layout dp=8,shard=8
    gain "$half" 6 8
done
run shards.csv --layout dp=8,shard=8 --platform a100-hdr --gradient 14GB --no-overlap --machine rounds
within sync 8 1000 122 134
run shards.csv --layout dp=1,shard=64
says answer 'can use no other rule.*FSDP'
gain 'sync balanced' 24 27
# Of exponential times a replica takes H(8) = 2.718 and a step H(64) = 4.744.
run '{distribution: exponential, mean: 1s}' --layout dp=8,tp=8 --seeds 20
step 4.68 4.81
within sync 6 1 2.69 2.75
gain solo 30 74.5

# ---- overlap ----
run even.csv --platform a100-hdr --gradient 14GB --machine rounds
step 1.04 1.06
gain local-sgd -1 3
says out '^Keep waiting for all'
run even.csv --platform a100-hdr --gradient 14GB --rules local-sgd --no-overlap
gain local-sgd 15 17
run even.csv --platform a100-hdr --gradient 14GB --rules local-sgd --micro-batches 8
gain local-sgd 7 9
run even.csv --platform ethernet-leaf-spine --gradient 250MB --machine rounds
step 1.04 1.10
gain local-sgd -4 2
run uneven.csv --platform a100-hdr --gradient 14GB --rules "$half"
step 1.28 1.30
says out ' (1[7-9]|20) % more samples'
run even.csv --platform nccl.txt --gradient 14GB --rules local-sgd
step 1.25 1.33
gain local-sgd 11 18
run even.csv --platform nccl.txt --gradient 14GB --rules local-sgd --no-overlap
within sync 8 1 0.855 0.945
# Bound by the network: the first bucket is ready after 0.375 * 1.04 s, and the allreduce takes
# 1.83 s per GB. The host's copies take 0.2 s per GB, of which only one bucket's share is exposed.
run even.csv --platform ethernet-leaf-spine --gradient 1GB --rules 'local-sgd, solo' --machine rounds
step 2.2 2.28
gain solo 0 4
run even.csv --platform ethernet-leaf-spine --gradient 14GB --rules local-sgd
step 25.7 26.7

# ---- copies ----
while read -r log low high; do
    run "$log.csv" --ranks 64 --no-overlap --rules "$half"
    gain "$half" "$low" "$high"
    says answer 'Measure at least 240 steps of 8 ranks'
done << END
checkpoint 2.3 4.3
rank0-saves 2.5 4.5
lengths 3 5
warm-up 2.6 4.6
independent 26.6 32.6
END
run checkpoint.csv --ranks 61 --only-ranks 0-1 --rules "$half"
gain "$half" 2.3 4.3
call 2 compare whole-steps.csv

# ---- long logs ----
for machine in rounds built-in; do
    run long.csv --rules "$half" --machine $machine
    gain "$half" 16 20
done
# With steps of 0.5 ms the validity test fails: messages cover 960 steps, and rounds extend them.
sed 1s/seconds/time_ms/ long.csv > short-steps.csv
run short-steps.csv --gradient 4KB --rules "$half"
says compare.csv "^$half,.*,built-in,"
within "$half" 6 1000 0.54 0.56 # the mean of all 10,000 steps is 0.55 ms
awk 'BEGIN { for (s = 0; s < 10000; s++) for (r = 0; r < 8; r++)
    print r "," s "," 0.4 + (s * s + r * r * 7) % 19 / 1000 + 4 * (s % 1000 >= 950 && r == int(s / 1000) % 8) }' > stalls.csv
run stalls.csv --machine rounds
step 0.61 0.63
run one-stall.csv --seeds 5
says answer 'Step 61 of 100 .* Without it the answer is: Keep waiting for all'
within 'backup-workers late=accumulate' 3 100 -1 1

# ---- samples, and cures without stale gradients ----
run uneven.csv --rules 'backup-workers 50%, drop-compute' --no-overlap
gain 'backup-workers 50%' -41 -39
within 'backup-workers 50%' 2 100 20 22
gain drop-compute 21 23
says out '^The price: [0-9]+ % of the gradients never count'
run gc.csv
gain "$half" 29 31
gain 'sync balanced' 32 34
says out '[89][0-9] % pauses.*pause together'
exit $failed
