# Published experiments by the command: one that is made of files only, with figures known by hand;
# and what is refused. The demo's test checks the micro-benchmark with its plot.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

# ---- an experiment of our own: 4 ranks, 1 ms apart, nothing else takes time -------------------------
paper=data/workloads/paper
mkdir -p $paper
cp "$PCS_SOURCE/workloads/paper/page.md" $paper
cat > $paper/stairs.yaml << 'END'
# Four ranks, one after the other. And more.
scenario:
  ranks: 4
  steps: 20
  barrier: true
  collective: {kind: solo, bytes: 64}
  workload: {delay: {distribution: linear-skew, step: 1ms}}
  costs: {preset: ideal}
vary:
  workload.delay.step: [1ms, 2ms]
  collective.kind: [sync, solo]
repeat: 2
END
cat > $paper/stairs.csv << 'END'
case,workload.delay.step,kind,figure,than,published,use,allowed,why,colour
short,1ms,sync,latency ms,,1.5,prediction,,1,red
short,1ms,solo,active ranks,,1,input,,,red
long,2ms,sync,latency ms,,2,prediction,60,2,blue
both,,sync,latency ms,,2.25,prediction,,1,blue
long,2ms,sync,active ranks,,,,,,blue
END
cat > $paper/stairs.md << 'END'
## Ranks like stairs

2.5 is no note.

1. All wait for the last rank,
   for 1.5 ms on average.
2. Published on the first of April.

Nor is this.
END
cp -r $paper original
export PCOLLSIM_DATA=$PWD/data

call 0 info experiments
says out '^  stairs  +Four ranks, one after the other\.$'
call 0 validate
says_only err 'the files are in '
says out '^- prediction: 2 of 3 '
says out '^- stairs no\. 3, long, sync \(prediction\): off by \+50\.. %$'
says out '^stairs +1 +short +sync +latency ms +1\.5 +1\.50. +\+0\.. +\+0\.0 prediction +1$'
says out '^stairs +2 +short +solo +active ranks +1 +1 +\+0\.0 +- +input'
says out '^stairs +3 +long +sync +latency ms +2 +3\.00. +\+50\.. +\+50\.0 prediction +2$'
says out '^stairs +4 +both +sync +latency ms +2\.25 +2\.25. +\+0\.. +\+0\.0 prediction +1$'
says out '^stairs +- +long +sync +active ranks +- +4 +- +- *$'
[ "$(tail -5 out)" = "$(printf '%s\n' '' stairs: "$(sed -n 5,7p $paper/stairs.md)")" ] ||
    fail "other notes: $(tail -5 out)"
call 0 validate --markdown
says out '^\| stairs \| 4 \| both \| sync \| latency ms \| 2\.25 \| 2\.25. \| \+0\.. \| \+0\.0 \| prediction \| 1 \| waiting \|$'
says out '^Nor is this\.$'

# How many times less than another kind; and a prediction that fails.
sed -i '3s/.*/both,,solo,active ranks,sync,5,prediction,,1,red/' $paper/stairs.csv
call 1 validate
says err 'stairs, both, solo: a prediction is off by -20\.0 %, more than 10 %$'
says out '^stairs +2 +both +solo +x faster than sync +5 +4 +-20\.0 +-20\.0 prediction +1$'
cp original/* $paper

# Revised figures are counted apart from predictions, but must hold as well.
sed -i '4s/prediction/revised/' $paper/stairs.csv
call 0 validate
says out '^- prediction: 2 of 2 '
says out '^- revised: 0 of 1$'
sed -i '4s/,60,/,40,/' $paper/stairs.csv
call 1 validate
says err 'a revised figure is off by \+50'
cp original/* $paper

# Other settings, and the files that a validation leaves.
call 0 validate stairs --seeds 3 --set workload.delay.step=4ms -o own --keep-runs --page own.md
says own/stairs.csv '^stairs,4ms,sync,latency ms,,6\.00'
says own.md '^\| stairs \| - \| 4ms '
[ "$(ls own/runs | wc -l)" = 6 ] || fail "not 3 seeds of 2 kinds: $(ls own/runs)"
kept=$(ls -d own/runs/* | head -1)
call 0 run "$kept/scenario.yaml" -o again
same "$kept" again
call 0 validate stairs --seeds 3 --set workload.delay.step=4ms -o unkept
cmp own/stairs.csv unkept/stairs.csv || fail "--keep-runs changes the figures"
echo notes > own/notes.md
call 2 validate stairs -o own
call 2 validate stairs --page=own/notes.md
call 0 validate stairs -o own --force --set workload.delay.step=2ms
says own/stairs.csv '^stairs,long,sync,latency ms,2,3\.00.*,prediction,'
says own/notes.md '^notes$'
call 2 validate stairs --set collective.kind=majority
# A preset brings its values with it, and later settings keep the earlier ones and the seeds.
call 0 validate stairs --set costs.preset=fflib-daint --set seed=7 -o preset --keep-runs
[ "$(grep -lx '  call: 0.00024s' preset/runs/*/scenario.yaml | wc -l)" = 8 ] ||
    fail "--set costs.preset does not change the costs"
[ "$(grep -h '^seed:' preset/runs/*/scenario.yaml | sort -u | xargs)" = 'seed: 7 seed: 8' ] ||
    fail "not the seeds 7 and 8"

# ---- what is refused, with its place ------------------------------------------------------------------
# refuses PATTERN SED [FILE]
refuses() {
    sed -i "$2" "$paper/${3:-stairs.csv}"
    call 2 validate stairs
    is_empty out
    says err "$1"
    cp original/* $paper
}
refuses 'stairs\.csv:2:16: figure is "latency", expected' '2s/latency ms/latency/'
refuses 'stairs\.csv:2:28: published is "-1", expected' '2s/1\.5/-1/'
refuses 'stairs\.csv:2:32: use is "guess", expected' '2s/prediction/guess/'
refuses 'stairs\.csv:2:44: why is "3", expected the number of a note in stairs\.md' '2s/,1,red/,3,red/'
refuses 'stairs\.csv:2:11: kind is "mpi", expected .* a run of stairs\.yaml' '2s/sync/mpi/'
refuses 'stairs\.csv:2:27: than is "mpi", expected' '2s/ms,,/ms,mpi,/'
refuses 'stairs\.csv:1:6: workload\.delay\.stop, expected a key that varies' '1s/step/stop/'
refuses 'stairs\.csv:1:[0-9]+: no column why' '1s/why/who/'
refuses 'stairs\.yaml:5:[0-9]+: .*expected' '5s/true/maybe/' stairs.yaml
rm $paper/stairs.md
call 2 validate stairs
says err 'stairs\.md: cannot read'
mkdir $paper/stairs.md
call 2 validate stairs
says err 'stairs\.md: cannot read: Is a directory'
rmdir $paper/stairs.md
call 2 validate nonsense
says err 'unknown experiment nonsense'
PCOLLSIM_DATA=$PWD/none call 2 validate
says err 'cannot read .*/none/workloads/paper: No such file'
unset PCOLLSIM_DATA

call 0 validate microbench --seeds 1 --set steps=2
[ -s validate-microbench/microbench.csv ] || fail "no table in the default directory"
call 0 validate microbench --seeds 1 --set steps=2 --set collective.arrivals=3 --set collective.elements=9 -o lost
says err 'collective.arrivals is left out'
says err 'collective.elements has no effect where the varied collective.bytes'
exit $failed
