# pcollsim compare: each shape of answer from data made for it; terminal, CSV and page agree.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

# trace WORD RANKS: times of 40 steps; each rank differs from step to step by a few %, as WORD says.
trace() {
    awk -v what="$1" -v ranks="$2" 'BEGIN { srand(1); print "rank,step,seconds"
        for (step = 0; step < 40; step++) {
            together = 1 + rand() / 5
            for (rank = 0; rank < ranks; rank++) {
                own = 1 + rand() / 20
                if (what == "uneven") own = exp(0.3 * sqrt(-2 * log(1 - rand())) * cos(6.2832 * rand()))
                if (what == "slow" && rank == 5) own *= 2
                if (what == "stages" && rank >= ranks / 2) own *= 1.5
                if (what == "waiting") own = together + rand() / 1000
                print rank "," step "," own
            }
        } }'
}
for what in uneven even slow stages waiting; do trace $what 16 > $what.csv; done

# fits FILE: at most 16 lines of 80 columns; only the line of Python may be wider. The note on an
# assumed gradient comes on top.
fits() {
    sed -E 's/█|▏|▎|▍|▌|▋|▊|▉/#/g; /^  the assumed gradient size/d' "$1" |
        awk 'length($0) > 80 && !/^pcoll_torch/ { wide = 1 } END { exit wide || NR > 16 }' ||
        fail "$1 does not fit: $(cat "$1")"
}

# agrees FOLDER: numbers of the terminal's rows are those of compare.csv, and the page has the headline.
agrees() {
    sed 's/\.$//; s/ (.*//; q' out > headline
    grep -q "$(sed 's/ %/.*%/g' headline)" "$1/compare.html" || fail "the page says not: $(cat headline)"
    sed -nE 's/^[ >] .{23}[^0-9+-]*([+-]?[0-9]+) %.* ([0-9]+) %  .*/\1 \2/p' out > shown
    awk -F, 'NR > 1 { printf "%+.0f %.0f\n", 100 * $12, 100 * $9 }' "$1/compare.csv" |
        sed 's/^[+-]0 /0 /' > figures
    [ "$(grep -cFxf figures shown)" = 8 ] || fail "terminal and compare.csv differ: $(diff shown figures)"
}

# ---- a gain with its price -------------------------------------------------------------------------------
call 0 compare uneven.csv --platform h100-ndr -o gain
says out '^Waiting for 13 of 16 ranks gives [0-9]+ % more samples per hour \([0-9]+ to [0-9]+ %\)\.$'
says out '^The price: 18 % of the gradients count one step late\. Memory: up to 2 GB with'
says out '^> 13 \(quorum 80%\) '
says out '^It pays if training then needs less than [0-9]+ % more steps to learn the same\.$'
says out '^16 ranks, h100-ndr, 400 MB \(assumed\)\. More: gain/compare\.html, compare\.csv$'
tail -1 out > last
says last '^pcoll_torch\.attach\(model, "quorum 80% sync_period=32 max_staleness=2 overlap=false", backend="nccl"\)'
fits out
agrees gain
[ "$(head -1 gain/compare.csv)" = rule,more_steps,more_steps_low,more_steps_high,step_s,computing_s,waiting_s,communication_s,on_time_share,age_mean_steps,age_max_steps,more_samples,machine,more_samples_low,more_samples_high,caveats,role ] ||
    fail "compare.csv has other columns"
awk -F, 'NR > 1 && ($5 - $6 - $7 - $8) ^ 2 > 1e-16' gain/compare.csv > wrong
is_empty wrong
cp out first
call 0 compare uneven.csv --platform h100-ndr -o again
sed 's/again/gain/g' out | cmp - first || fail "the same command gives another answer"
cmp gain/compare.csv again/compare.csv || fail "the same command gives other figures"
LC_ALL=C call 0 compare uneven.csv --platform h100-ndr -o gain
says out '^> 13 \(quorum 80%\) +#+ \+'
LC_ALL=C grep -q '[^ -~]' out && fail "not only ASCII without UTF-8"

# ---- keep waiting ----------------------------------------------------------------------------------------
call 0 compare even.csv
says out '^Keep waiting for all: not waiting gains [0-4] % at most\.$'
grep -q '^>' out && fail "a row is marked"
fits out
agrees .

# ---- fix a rank ------------------------------------------------------------------------------------------
call 0 compare slow.csv --platform h100-ndr
says out '^Fix rank 5: (2\.0 times the|9[0-9] % more) samples per hour'
says out '^It always takes 2\.0 times as long\. If it skips steps, [0-9]+ % of its data count\.$'
says out '^> all, evened out '
fits out
agrees .
call 0 compare slow.csv --only-ranks 4-7
says out '^Fix rank 5'
call 0 compare slow.csv --ranks 4 --seeds 1 # without the slow one
says out '^Keep waiting for all'
says err '^the first 4 of them are taken$'
call 0 compare slow.csv --ranks 32
says err '^16 ranks stand for 32: '
says out '^Note: The slow ranks are copied too'

# Ranks are called as in the file: from 1 on here. Copies go on counting.
awk -F, -v OFS=, 'NR > 1 { $1++ } 1' slow.csv > from_1.csv
call 0 compare from_1.csv --only-ranks 5-8 --ranks 6 --seeds 1
says out '^Fix rank 6'
for name in 'Rank 6 is slow throughout' 'rank 5<' 'rank 9<' '>7<'; do
    grep -q "$name" compare.html || fail "the page does not say $name"
done
grep -q 'rank [0-4]<' compare.html && fail "the page has numbers of its own for ranks"
sed -E 's/^([0-9]+)/host\1/' slow.csv > hosts.csv
call 0 compare hosts.csv --seeds 1
says out '^Fix rank host5:'
call 0 compare stages.csv
says out '^Even out ranks 8 to 15: at most [0-9]+ % more samples per hour'
says out '^They always take 1\.5 times as long: another pipeline stage, or slower machines\.$'
says out 'layout pp=2,dp=8'
grep -q 'evened out' compare.csv && fail "the work of a stage vanishes"
call 0 compare stages.csv --layout dp=16
says out '^Fix ranks 8 to 15'

# ---- one step makes the answer ---------------------------------------------------------------------------
awk -F, -v OFS=, '$1 == 4 && $2 == 7 { $3 = 50 } 1' even.csv > odd.csv
call 0 compare odd.csv --seeds 1
says out '^Note: Step 8 of 40 holds 9[0-9] % of all waiting'

# ---- cannot tell -----------------------------------------------------------------------------------------
call 2 compare waiting.csv
says out '^These times cannot tell what not waiting gains'
says out 'no_sync\(\)|pcoll_torch'
fits out
call 0 compare waiting.csv --times-are-compute
says out '^Keep waiting for all'
call 2 compare uneven.csv --only-ranks 3
says out '^one rank only'
call 0 compare uneven.csv --only-ranks 3 --ranks 8 --times-are-compute
says err '^1 rank stands for 8: '

# ---- other workloads -------------------------------------------------------------------------------------
call 0 compare '{distribution: lognormal, median: 400ms, sigma: 0.3}' --ranks 8 --platform edr-fat-tree \
    --gradient resnet50 --rules 'solo, quorum 50% late=drop, local-sgd every=4' --seeds 1
says out '\(one run\)\.$'
says out '^. local-sgd every=4 '
says out '^8 ranks, edr-fat-tree, 97\.5 MiB of gradients'
[ "$(cut -d, -f1 compare.csv | tr '\n' ,)" = "rule,sync,solo,quorum 50% late=drop,local-sgd every=4,sync balanced," ] ||
    fail "other rules: $(cut -d, -f1 compare.csv)"
small_scenario
call 0 compare small.yaml --rules solo
[ "$(wc -l < compare.csv)" = 4 ] || fail "one rule beside sync: $(cat compare.csv)"

# Rules that come to the same number of ranks are there once: of two ranks, half is the first one.
call 0 compare '{distribution: uniform, low: 1s, high: 2s}' --ranks 2
[ "$(grep -v ',advised$' compare.csv | cut -d, -f1 | tr '\n' ,)" = "rule,sync,quorum 50%,backup-workers late=accumulate,local-sgd,sync balanced," ] ||
    fail "rules of two ranks: $(cut -d, -f1 compare.csv)"

# ---- the steps of a production job -----------------------------------------------------------------------
# Waiting for the first only gains 39 % where each rank's steps are drawn anew. In their order, as here, ranks
# have less to catch up when all meet: 43 %. Both hold against a baseline that copies the gradient. This
# one does not, which spares it 0.2 ns a byte, or 0.215 s of 6.465 s. So the gain is 1.43 * 0.967 - 1 = 38 %.
call 0 compare "$PCS_SOURCE/workloads/data/stragglers/steps.csv" --only-ranks 0-31 --ranks 64 \
    --gradient 1GiB --platform edr-fat-tree --no-overlap --rules 'solo, sync in_place=false'
says out '^. solo .* \+(3[6-9]|40) % '
awk -F, '$1 == "solo" { exit !($3 < 0.38 && $4 > 0.38) }' compare.csv ||
    fail "solo: $(grep solo compare.csv)"
awk -F, '{ step[$1] = $5 } END {
    copies = (step["sync in_place=false"] - step["sync"]) / (2 ^ 30 * 0.1e-9)
    exit !(copies > 1.998 && copies < 2.002) }' compare.csv ||
    fail "the baseline does not save two copies: $(grep ^sync compare.csv)"

# Rules that come to the same are shown once; all others are there.
call 0 compare uneven.csv --seeds 1 --rules 'solo, quorum 1, solo sync_period=4, quorum 100%'
[ "$(cut -d, -f 1 compare.csv | tr '\n' ,)" = 'rule,sync,solo,solo sync_period=4,sync balanced,' ] ||
    fail "rules: $(cut -d, -f 1 compare.csv)"

# ---- docs/training/compare.md shows what it prints ----------------------------------------------------------------
call 0 compare "$PCS_SOURCE/workloads/data/stragglers/replicas.csv"
sed -n '/^```text/,/^```$/p' "$PCS_SOURCE/docs/training/compare.md" | sed '1d; /^```/,$d' | diff - out ||
    fail "docs/training/compare.md shows another answer"

# ---- bad input -------------------------------------------------------------------------------------------
refuse() {
    local pattern=$1
    shift
    call 2 compare "$@"
    says err "$pattern"
    is_empty out
}
refuse 'too few arguments'
refuse '^nothing\.csv: No such file' nothing.csv
refuse 'unknown "lognorm"' '{distribution: lognorm}'
refuse '^--rules foo: collective\.kind: "foo": unknown' uneven.csv --rules foo
refuse 'that is waiting for all' uneven.csv --rules 'sync, quorum 100%'
refuse 'drawn in parts' '{distribution: uniform, low: 1s, high: 2s}' --rules drop-compute
refuse '^--rules oktopk: waits for all' uneven.csv --rules oktopk
refuse '^--rules quorum: collective\.arrivals is missing' uneven.csv --rules quorum
refuse '^platform\.preset: "nope": unknown' uneven.csv --platform nope
refuse 'B are bytes, not billions' uneven.csv --gradient 7B
refuse '^--gradient "4XB": unknown unit' uneven.csv --gradient 4XB
refuse '^--gradient "resnet": unknown; expected resnet50' uneven.csv --gradient resnet
refuse '--seeds 0; expected a whole number from 1' uneven.csv --seeds 0
refuse 'no measured times' '{distribution: uniform, low: 1s, high: 2s}' --unit ms
exit $failed
