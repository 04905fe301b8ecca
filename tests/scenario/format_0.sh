# The defaults of each format, and the keys of format 0: their translation and their errors.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
cp "$PCS_SOURCE/tests/releases/0.1.0/scenarios/defaults.yaml" .
sed 's/kind: solo/kind: quorum, candidates: 2, trigger: last/' defaults.yaml > quorum.yaml

# run CODE SCENARIO [KEY=VALUE...]: the result goes to the directory "result".
run() {
    local settings=("${@:3}")
    call "$1" run "$2" -q --force -o result "${settings[@]/#/--set=}"
}

# ---- the key format ----
run 0 defaults.yaml
is_empty err
says result/scenario.yaml 'in_place: true$'
mv result unstated
run 0 defaults.yaml format=2
same unstated result
run 0 defaults.yaml format=1
is_empty err
equal "$(diff unstated/scenario.yaml result/scenario.yaml | grep '^>')" '>   in_place: false'
run 0 defaults.yaml format=0
is_empty err
sed '/^format: /d; /^  in_place: false$/d' result/scenario.yaml > as-released.yaml
identical as-released.yaml "$PCS_SOURCE/tests/releases/0.1.0/results/defaults/scenario.yaml"
run 0 defaults.yaml format=0 collective.kind=dense-ovlp
says result/scenario.yaml 'schedule: rabenseifner'
run 2 defaults.yaml format=7
says err 'newer release'

# ---- candidates and trigger, which only format 0 has ----
for format in '' format=1 format=2; do
    run 2 quorum.yaml $format
    says err '^quorum\.yaml:5:[0-9]+: collective\.candidates is a key of format 0; expected .*drawn'
done
run 2 defaults.yaml collective.trigger=first
says err 'collective\.trigger is a key of format 0'
echo 'format: 0' >> quorum.yaml
run 0 quorum.yaml collective.candidates=3
is_empty err
says result/scenario.yaml 'arrivals: 3$'
run 0 quorum.yaml collective.arrivals=1
says result/scenario.yaml 'arrivals: 1$'
says result/scenario.yaml '^barrier: true'
run 0 quorum.yaml collective.kind=sync
run 2 quorum.yaml collective.trigger=middle
says err 'expected first or last'
sed 's/trigger: last/drawn: 3/' quorum.yaml > both.yaml
run 2 both.yaml
says err '^both\.yaml:5:[0-9]+: collective\.candidates is an older way'
exit "$failed"
