# The summary of validate counts each measurement once, lists every miss, and learns from runs with
# free messages what a figure tests. The terminal, the page and the CSV table agree.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

# summary_of FILE prints the lines of the summary that carry a count or a miss.
summary_of() {
    sed -n '/^Published measurements/,/experiment /p' "$1" | grep -E '^(Published|- )'
}

# has_summary FILE compares the summary with the standard input.
has_summary() {
    diff - <(summary_of "$1") || fail "$1 has another summary"
}

# ---- an experiment with figures that are known by hand
# Two ranks arrive 2 ms apart, so they wait 1 ms on average. 10 MB take 8.64 ms more at 1.16 GB/s.
paper=data/workloads/paper
mkdir -p $paper
cp "$PCS_SOURCE/workloads/paper/page.md" $paper
echo '## Two ranks' > $paper/pair.md
cat > $paper/pair.yaml << 'END'
scenario:
  format: 1
  ranks: 2
  steps: 4
  barrier: true
  platform: {model: flat, links: 10gbe}
  collective: {kind: sync, bytes: 8, schedule: recursive-doubling}
  workload: {delay: {distribution: linear-skew, step: 2ms}}
  costs: {preset: ideal}
vary:
  collective.bytes: [8, 10MB]
  collective.kind: [sync, solo, mpi]
END
cat > $paper/pair.csv << 'END'
case,collective.bytes,kind,figure,than,published,use,allowed,why,counts_as
small,8,sync,latency ms,,1,prediction,,,wait
large,10MB,sync,latency ms,,9.64,prediction,,,
small,8,sync,active ranks,,2,prediction,,,wait
half met,8,solo,active ranks,,1,prediction,,,half
half met,8,solo,active ranks,sync,2.5,prediction,25,,half
half met,8,solo,active ranks,sync,2,prediction,,,half
large,10MB,mpi,latency ms,,9.64,revised,,,
too slow,10MB,mpi,latency ms,,1,revised,900,,
sum,8,sync,active ranks,,2,implied,,,
fit,8,sync,active ranks,,2.5,input,,,
odd,8,solo,active ranks,,2,unsure,,,odd
odd,8,sync,active ranks,,1.6,unsure,,,odd
ours only,8,solo,latency ms,,,,,,odd
END
export PCOLLSIM_DATA=$PWD/data
call 0 validate --page page.md
says_only err 'the files are in '
cp out terminal
for file in terminal page.md; do
    sed -i -E 's/off by \+86[0-9.]+ %/off by +860 %/' $file
    has_summary $file << 'END'
Published measurements reproduced within 10 %, each counted once (8 in 12 rows):
- prediction: 2 of 3 (network model tested by 1, only waiting and host costs by 1)
- revised: 1 of 2 (network model tested by 1, only waiting and host costs by 0)
- implied: 1 of 1
- input: 0 of 1
- unsure: 0 of 1
- pair no. 3, solo (prediction): off by 0.0 to 20.0 % in 3 rows
- pair no. 5, too slow, mpi (revised): off by +860 %, but reproduced with free messages
- pair no. 7, fit, sync (input): off by -20.0 %
- pair no. 8, solo (unsure): off by 25.0 to 50.0 % in 2 rows
END
done
says terminal '^pair +2 +large +sync +latency ms +9\.64 +9\.6.. +[-+]0\.. +-89\.6 +prediction'
says terminal '^pair +4 +large +mpi +latency ms +9\.64 +9\.6.. +[-+]0\.. +-89\.6 +revised'
says page.md '^\| pair \| 2 \| large \| sync \| .* \| -89\.6 \| prediction \|  \| network \|$'
says page.md '^\| pair \| 1 \| small \| sync \| latency ms .* \| waiting \|$'
says validate/pair.csv '^experiment,.*,deviation,role,measurement,reproduced,free_messages,free_deviation,tests(,|$)'
says validate/pair.csv '^pair,large,sync,.*,prediction,2,true,1\.00[0-9]*,-0\.895[0-9]*,network'
diff - <(tail -n +2 validate/pair.csv | cut -d, -f9-11,14) << 'END' || fail "the CSV table has other verdicts"
prediction,1,true,waiting
prediction,2,true,network
prediction,1,true,waiting
prediction,3,false,neither
prediction,3,false,neither
prediction,3,false,neither
revised,4,true,network
revised,5,false,network
implied,6,true,
input,7,false,
unsure,8,false,
unsure,8,false,
-,,,
END

# A measurement whose run fails stays in the count, and is not reproduced.
PCOLLSIM_SMPIRUN=false call 1 validate
says out '^- revised: 0 of 2$'
says out '^- pair no\. 4, large, mpi \(revised\): no result$'

# Without a run with free messages, the summary does not guess what a figure tests.
sed -i 's/links: 10gbe/&, slow_hosts: 1, slow_factor: 2/' $paper/pair.yaml
call 0 validate
says err 'no result with free messages: kind mpi needs its network model'
says out '^- revised: 1 of 2 \(network model tested by 0, .* by 0, unknown for 1\)$'

# One measurement cannot be both an input and a prediction.
sed -i '4s/prediction/input/' $paper/pair.csv
call 2 validate
says err 'pair\.csv:4:[0-9]+: use is "input", expected prediction, as in the other rows'
unset PCOLLSIM_DATA

# ---- the shipped experiments
call 0 validate cifar10
says out '^- cifar10 no\. 2, solo \(unsure\): off by 24\.6 to 123\.6 % in 4 rows$'
call 0 validate hyperplane
has_summary out << 'END'
Published measurements reproduced within 10 %, each counted once (5 in 7 rows):
- implied: 2 of 2
- input: 2 of 2
- unsure: 0 of 1
- hyperplane no. 3, 200ms, majority (unsure): off by -41.3 %
END

# With staging included in costs.reduce, sync must take as long as the kind dense of ok-topk.
call 0 validate ok-topk-overlap
says out '^ok-topk-overlap +- +BERT +sync +s per step +- +1\.51[0-9]? '
says out '^- prediction: 2 of 2 '

for network in aries infiniband slingshot gains packets; do
    call 0 validate network-$network -o $network
    python3 -B "$PCS_SOURCE/tests/tools/validate/validation_page.py" $network/network-$network.csv ||
        fail "the manual has other rows of network-$network"
done
says out '^References from a packet simulator, which are no measurements'
! grep '^Published measurements' out || fail "simulated references count as measurements"

# The long test of the page checks that validate writes this table, and the counts that it shows.
table=$PCS_SOURCE/docs/evidence/validation.csv
says "$table" '^microbench,all sizes,majority,.*,implied,16,'
[ "$(grep -c '^ucf101,.*,prediction,2,' "$table")" = 4 ] || fail "the four rows of UCF101 do not count once"
exit "$failed"
