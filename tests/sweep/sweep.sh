# A sweep from its file to results.csv: no run is done twice, the same bytes whatever the way, failures
# are told and tried again.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
small_scenario
cat > w.yaml << 'END'
scenario: small.yaml
vary:
  collective.bytes: [1024, 2048]
  workload.delay: [{distribution: constant, value: 0s}, {distribution: uniform, low: 0s, high: 100us}]
zip:
  collective.kind: [majority, quorum]
  collective.arrivals: [~, 4]
repeat: 2
END
# to_do FOLDER N OPTIONS...: the sweep ends well, and N runs were left to do.
to_do() {
    call 0 sweep w.yaml -o "$1" "${@:3}"
    says err "^pcollsim sweep: 16 runs, $2 to do$"
}
# whole FOLDER: its results are those of the first sweep, and no run was done twice.
whole() {
    cmp one/results.csv "$1/results.csv" || fail "$1: other bytes"
    [ "$(cat "$1"/rows-* | wc -l)" = 16 ] || fail "$1: $(cat "$1"/rows-* | wc -l) runs were done, not 16"
}

to_do one 16 -j 1
says out '^The call latency is [0-9.]+ to [0-9.]+ us, by the setting\.$'
says out '^quorum, 1 KiB, constant +[0-9.]+ us +[0-9.]+ us +100 % +0.00 +0$'
says err '^pcollsim sweep: the results are in one/results.csv$'
says one/results.csv '^collective\.bytes,workload\.delay,collective\.kind,collective\.arrivals,barrier,seed,run_id,name,ranks,kind,.*,sim_time_s,machine,collective\.bytes_B,counted_share,copy_s,compute_draws,caveats,network_revision,throughput_job,step_time_s,goodput,active_min,network,staleness_mean_flushed,metrics_revision,on_time_share,staleness_p99,words_per_step,words_bound$'
says one/results.csv '^2048,"\{distribution: uniform, low: 0s, high: 100us\}",quorum,4,true,2,[0-9a-f]{16},small,8,quorum,'
[ "$(cat one/failed.csv)" = 'collective.bytes,workload.delay,collective.kind,collective.arrivals,seed,run_id,reason,exit_code,log' ] ||
    fail "failed.csv: $(cat one/failed.csv)"
# Its rows are those of the list, in its order, with the figures of the run's own summary.
call 0 sweep w.yaml --list
cut -c 1-16 out > ids
grep -o ',[0-9a-f]\{16\},' one/results.csv | tr -d , | cmp - ids || fail "rows are not in the order of the list"
call 0 sweep w.yaml --scenario "$(tail -1 ids)"
mv out last.yaml
call 0 run last.yaml -o last
tail -1 one/results.csv |
    grep -qF ",$(tail -1 last/summary.csv | cut -d, -f 8-26),built-in,2048,$(tail -1 last/summary.csv | cut -d, -f 27-)" ||
    fail "another row than in summary.csv"

to_do one 0
whole one
# On all processors, in a folder with a name that a shell would take apart.
dir=$'a $(touch bad) \'b\' ; "c"\n{} %s ü'
to_do "$dir" 16
whole "$dir"
# In parts; then in other parts, which do what is left.
to_do parts 5 --part 2/3
says err '^pcollsim sweep: 11 runs of other parts are missing$'
[ ! -e parts/results.csv ] || fail "results.csv is there too early"
to_do parts 2 --part 4/5
to_do parts 9
whole parts
# Many at once: whoever ends last makes results.csv.
for round in 1 2 3 4 5; do
    for i in 1 2 3 4; do
        "$pcollsim" sweep w.yaml -o "at-once-$round" -j 1 --part $i/4 2> err$i &
    done
    wait
    whole "at-once-$round"
done

# A sweep file that changes: runs that are still wanted are not done again.
cat > part.yaml << 'END'
scenario: small.yaml
set: {collective.kind: majority}
vary: {collective.bytes: [512, 1024]}
END
call 0 sweep part.yaml -o one
says err '^pcollsim sweep: 2 runs, 1 to do$'
[ "$(wc -l < one/results.csv)" = 3 ] || fail "results.csv is not of the last sweep"
to_do one 0
cmp one/results.csv parts/results.csv || fail "results.csv is not of the last sweep"
# Rows of other versions are kept unless --redo-stale is given.
sed -i '3s/,[^,]*,done,/,0.0.1,done,/' parts/rows-1-of-1
to_do parts 0
to_do parts 1 --redo-stale
cmp one/results.csv parts/results.csv || fail "a row of another version"

# Training brings columns of its own; runs without it leave them empty.
cat > train.yaml << 'END'
scenario: {ranks: 2, steps: 4, train: {model: hyperplane, dimensions: 4}, collective: {kind: solo}}
zip: {train.model: [none, ~], collective.bytes: [64, ~]}
END
call 0 sweep train.yaml -o train
says train/results.csv ',sim_time_s,loss_final,weights_distance,weights_distance_max,weights_norm,machine,collective.bytes_B,counted_share,copy_s,compute_draws,time_to_target_s,target_missed,caveats,network_revision,throughput_job,step_time_s,goodput,active_min,network,staleness_mean_flushed,metrics_revision,on_time_share,staleness_p99,words_per_step,words_bound$'
says train/results.csv '^none,64,.*[0-9],,,,,built-in,64,1,0,1,,,,2[0-9]{4}(,[0-9.e-]+){4},aries,0,1,1,0,,$'
says train/results.csv '^,,.*,[0-9.]+,[0-9.]+,[0-9.]+,[0-9.]+,built-in,,1,0,1,,,,2[0-9]{4}(,[0-9.e-]+){4},aries,0,1,1,0,,$'

# What a run had from its scenario stands in its columns, too.
cat > own.yaml << 'END'
scenario: {name: own, ranks: 2, steps: 2, collective: {kind: solo, bytes: 4}}
vary: {ranks: [~, 4], seed: [~, 5]}
END
call 0 sweep own.yaml -o own
[ "$(cut -d, -f 1,2 own/results.csv | tr '\n' ' ')" = 'ranks,seed 2,1 2,5 4,1 4,5 ' ] ||
    fail "ranks and seeds: $(cut -d, -f 1,2 own/results.csv)"

# Runs that fail: told, kept, tried again only when asked for, and no others are stopped by them.
cat > bad.yaml << 'END'
scenario: {name: bad, ranks: 2, steps: 2, collective: {kind: solo, bytes: 4}}
vary: {platform: [{file: p.xml, hostfile: h.txt}, {model: flat}]}
END
echo nonsense > p.xml
printf 'a\nb\n' > h.txt
call 1 sweep bad.yaml -o bad
says err '^pcollsim sweep: 1 run has failed; --retry does them again; the first: ..*'
says bad/failed.csv '^platform,seed,run_id,reason,exit_code,log$'
says bad/failed.csv '^"\{file: p.xml, hostfile: h.txt\}",1,[0-9a-f]{16},..*'
[ "$(wc -l < bad/results.csv)" = 2 ] || fail "results.csv has $(wc -l < bad/results.csv) lines, not 2"
call 1 sweep bad.yaml -o bad
says err '^pcollsim sweep: 2 runs, 0 to do$'
call 1 sweep bad.yaml -o bad --retry
says err '^pcollsim sweep: 2 runs, 1 to do$'
# What comes to a good end at last is no failure any more.
sed -i '4s/,done,.*/,failed,no "memory", or so/' parts/rows-1-of-1
call 1 sweep w.yaml -o parts
says parts/failed.csv ',"no ""memory"", or so",1,logs/'
to_do parts 1 --retry
cmp one/results.csv parts/results.csv || fail "--retry gives other bytes"
[ "$(wc -l < parts/failed.csv)" = 1 ] || fail "failed.csv still has it"

# Bad usage.
bad() {
    call 2 sweep w.yaml -o none "${@:2}"
    says err "$1"
    [ ! -e none ] || fail "bad usage made the folder"
}
bad '--jobs 0; expected a whole number from 1' -j 0
bad '--jobs 1x; expected' -j 1x
for part in 0/2 3/2 1 1/2/3 1/x; do bad "--part $part: expected I/N" --part $part; done
[ -z "$(find . -name bad -type f)" ] || fail "the name of the folder was run"
exit $failed
