# Scenario keys of release 0.1.0: their translation, the two changed defaults, and their errors.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
old=$PCS_SOURCE/tests/releases/0.1.0
cp "$old"/scenarios/* .

# run CODE SCENARIO [KEY=VALUE...]: the result goes to the directory "result".
run() {
    local settings=("${@:3}")
    call "$1" run "$2" -q --force -o result "${settings[@]/#/--set=}"
}

# ---- the key format ----
run 0 defaults.yaml
says err 'note: using barrier: false and collective\.schedule: auto'
mv result unstated
run 0 defaults.yaml format=1
is_empty err
same unstated result
run 0 defaults.yaml format=0
is_empty err
cmp result/scenario.yaml "$old/results/defaults/scenario.yaml" || fail "format 0 has other defaults"
run 0 defaults.yaml format=0 collective.kind=dense-ovlp
says result/scenario.yaml 'schedule: rabenseifner'
run 2 defaults.yaml format=7
says err 'newer release'
# There is no notice if both releases agree, or if 0.1.0 could not have read the file.
run 0 defaults.yaml barrier=false collective.bytes=64
is_empty err
run 0 defaults.yaml platform.preset=h100-ndr
is_empty err

# ---- candidates and trigger ----
run 0 quorum.yaml collective.candidates=3
says err 'collective\.candidates selects the defaults of release 0\.1\.0'
says result/scenario.yaml 'arrivals: 3$'
run 0 quorum.yaml collective.arrivals=1 format=1
says result/scenario.yaml 'arrivals: 1$'
says result/scenario.yaml '^barrier: false'
run 0 quorum.yaml collective.kind=sync
run 2 quorum.yaml collective.trigger=middle
says err 'expected first or last'
sed 's/trigger: last/drawn: 3/' quorum.yaml > both.yaml
run 2 both.yaml
says err '^both\.yaml:5:[0-9]+: collective\.candidates is an older way'

# ---- links and hosts by name ----
# reduces PLATFORM NAME ID: NAME is the link that has the id ID in the platform file.
reduces() {
    call 0 platform "$1" --ranks 16 --reduced-names "[$2, $2]" --reduced-to 1 -o full.xml
    call 0 platform "$1" --ranks 16 --reduced-names "$2" --reduced-to 0.5 -o half.xml
    [ "$(diff full.xml half.xml | sed -n 's/^> *<[a-z]* id="\([^"]*\)".*/\1/p')" = "$3" ] ||
        fail "$2 does not reduce $3 alone"
}
aries='{model: aries, rendering: minimal, groups: 3, chassis: 2, routers: 3, nodes: 1}'
reduces "$aries" green-g1c1-s0-s2 green-10
reduces "$aries" black-g2s1-c0-c1 black-7
reduces "$aries" blue-g1-g2-1 blue-5
reduces "$aries" blue-4 blue-4
tree='{model: fat-tree, levels: 3, leaf_hosts: 2}'
reduces "$tree" leaf-up-l3-1 leaf-up-7
reduces "$tree" pod-up-p2-s1-0 pod-up-10
reduces "$tree" node-link-7 s7
run 2 named.yaml platform.reduced_names=blue-g0-g2
says err 'no link blue-g0-g2'
run 2 named.yaml platform.slow_host_names=nid9
says err 'no rank runs on a host nid9'

# ---- a log as a trace: the importer's warnings reach the user ----
printf 'rank,step,seconds\n0,0,0.1\n1,0,0.2\n3,0,0.3\n' > gap.csv
run 0 explicit.yaml 'workload.compute={distribution: trace, file: gap.csv}'
says err 'gap\.csv: warning: .*2'

# ---- replayed gradients ----
run 0 replayed.yaml
mv result sorted
{ echo 'step,rank,index,value' && grep '^[0-9]' "$old/scenarios/gradients.csv" | tac; } |
    sed 's/,/;/g; s/$/\r/' > gradients.csv
run 0 replayed.yaml
same sorted result
run 2 replayed.yaml gradients.skew=2
says err 'gradients\.skew does not apply; .*no gradients\.file'
printf '0,0,5,1.512\n0,1,5,-2.125\n' > gradients.csv
run 0 replayed.yaml
printf '0,0,5,1\n0,0,1000,1\n' > gradients.csv
run 2 replayed.yaml
says err 'gradients\.csv:2:5: index is "1000", expected an index below'
printf '0,0,5,1\n0,0,5,2\n' > gradients.csv
run 2 replayed.yaml
says err 'gradients\.csv:[12]: the same step, rank and index'
exit "$failed"
