# SimGrid's options are part of a result if they can change times, and a scenario never passes them on.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
cat > job.yaml << 'END'
format: 1
ranks: 4
steps: 4
collective: {kind: sync, bytes: 1MiB}
workload: {compute: {distribution: lognormal, median: 1ms, sigma: 0.3}}
END
rank=$PCS_BUILD/pcollsim-rank
slow=smpi/bw-factor:0:0.1
call 0 platform job.yaml -o net.xml --hostfile net.hosts

# by_hand FOLDER WORDS...: the words include the program and its scenario.
by_hand() {
    env -u TMPDIR smpirun -np 4 -no-privatize -platform net.xml -hostfile net.hosts \
        --log=root.thres:warning "${@:2}" -o "$1" > out 2> err
}
# stores FOLDER OPTIONS WORDS...
stores() {
    by_hand "$1" "${@:3}" || fail "smpirun: $(cat err)"
    lacks err pcollsim-rank:
    equal "$(sed -n 's/^  simgrid_options: "\(.*\)"$/\1/p' "$1/scenario.yaml")" "$2"
}

stores plain '' "$rank" job.yaml
lacks plain/scenario.yaml simgrid_options
stores slow $slow --cfg=$slow "$rank" job.yaml
[ "$(values plain/summary.csv run_id)" != "$(values slow/summary.csv run_id)" ] || fail "one id"

# Options without effect keep the id and the figures. In SimGrid 4, -analyze also adds barriers.
analyze=-analyze
if grep -q smpi/barrier-collectives "$(command -v smpirun)"; then
    stores barriers smpi/barrier-collectives:true -analyze "$rank" job.yaml
    analyze=--cfg=smpi/display-timing:yes
fi
stores exempt '' -map "$analyze" -trace -trace-file run.trace --cfg=contexts/stack-size:512 \
    --cfg=smpi/allreduce:lr --cfg=network/model:SMPI,surf/precision:0.000000001 \
    '--cfg=smpi/bw-factor:0:0.955 network/crosstraffic:no network/TCP-gamma:1000000000000' \
    "$rank" job.yaml
same plain exempt
stores undone '' --cfg=$slow "$rank" job.yaml --cfg=smpi/bw-factor:0:0.955
same plain undone

# Neither the order nor the spelling of the command line matters.
both="network/model:CM02 smpi/lat-factor:0:2;100:3"
stores first "$both" "--cfg=smpi/lat-factor:0:2;100:3,network/model:CM02" "$rank" job.yaml
stores second "$both" --cfg=smpi/lat-factor:0:9 "$rank" "--cfg=$both" job.yaml
same first second

# Only <config> counts, without its comments, and smpirun's own network model overrides it.
sed -e "s|<config id=\"smpi\">|&<!-- <prop id=\"smpi/wtime\" value=\"1\"/> -->\
<prop value = '2' id='smpi/test'></prop><prop id=\"network/model\" value=\"CM02\"/>|" \
    -e 's|<zone id="network" routing="Full">|&<prop id="smpi/iprobe" value="3"/>|' net.xml > own.xml
stores own 'network/model:CM02 smpi/iprobe:3 smpi/wtime:1' -platform own.xml \
    --cfg=smpi/wtime:1,smpi/test:2,smpi/iprobe:3,network/model:CM02 "$rank" job.yaml \
    --set platform.file=own.xml --set platform.hostfile=net.hosts

# A report pairs only runs with equal options, and names those that differ.
stores solo '' "$rank" job.yaml --set collective.kind=solo
stores solo-slow $slow --cfg=$slow "$rank" job.yaml --set collective.kind=solo
call 0 report slow solo-slow
says out '^solo gives .* goodput'
call 0 report slow solo
lacks out 'goodput'
says out "^sync, $slow +3.14 ms"
call 0 report plain slow
says out "^$slow +3.14 ms"

# Release 1.2.0 stored the options only in the manifest, and under the id of the plain run.
cp -r slow old
sed -i /simgrid_options/d old/scenario.yaml
sed -i "s/$(values slow/summary.csv run_id)/$(values plain/summary.csv run_id)/" old/summary.csv
call 0 report old solo
lacks out 'goodput'
call 0 report plain old
says out "^$slow +3.14 ms"

# The line in the refusal repeats the run, also from a folder with a blank in its name.
mv first "it's here"
call 2 run "it's here/scenario.yaml" --machine smpi -o never
says err 'scenario.yaml:[0-9]+:20: platform.simgrid_options: a scenario cannot pass options'
env -u TMPDIR sh -c "$(tail -1 err)" || fail "the line does not run"
same second "it's here/result"
call 2 run job.yaml --set platform.simgrid_options=$slow -o never
line=$(tail -1 err)
call 0 run job.yaml --set platform.simgrid_options=$slow --dry-run -o ready
(cd ready && env -u TMPDIR sh -c "$line") || fail "the line does not run"
same slow ready/result
printf 'scenario: job.yaml\nvary: {platform.simgrid_options: ["", "%s"]}\n' $slow > sweep.yaml
call 2 sweep sweep.yaml -o never
says err "sweep.yaml:2:[0-9]+: platform.simgrid_options: .*smpirun .* --cfg=$slow "
call 2 run job.yaml --set platform.simgrid_options=--cfg=$slow
says err 'not of the form NAME:VALUE'
call 0 run slow/scenario.yaml --set 'platform.simgrid_options=""' --machine smpi -o cleared
same plain cleared

# The rank program does not take the options from the scenario either.
if by_hand never "$rank" slow/scenario.yaml; then fail "the options were ignored"; fi
says err "simgrid_options: .$slow., but smpirun was given none"
[ ! -e never ] || fail "a refused run has a result"
exit "$failed"
