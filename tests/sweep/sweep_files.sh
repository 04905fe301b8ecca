# Sweep files: the list of runs, their ids, and what is refused before anything starts.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
small_scenario

cat > w.yaml << 'END'
scenario: small.yaml
set: {steps: 3}
vary:
  collective.kind: [solo, majority]
  collective.bytes: [1024, 2048, 4096]
exclude:
  - {collective.kind: solo, collective.bytes: 2048}
repeat: 2
END
call 0 sweep w.yaml --list
[ "$(wc -l < out)" = 10 ] || fail "the list has $(wc -l < out) lines"
says out '^[0-9a-f]{16} collective\.kind=solo collective\.bytes=1024 seed=1$'
[ "$(cut -c 1-16 out | sort -u | wc -l)" = 10 ] || fail "ids are not distinct"
[ ! -e sweep ] || fail "--list made something"

# The id is the one that the run itself has.
id=$(sed -n 's/^\([0-9a-f]*\) collective.kind=majority collective.bytes=4096 seed=2$/\1/p' out)
call 0 run small.yaml --set steps=3 --set collective.kind=majority --set collective.bytes=4096 \
    --set seed=2 -o single
says single/manifest.yaml "^run_id: '$id'"

# A combination that is the same run as another is there once.
cat > twice.yaml << 'END'
scenario: small.yaml
vary: {collective.bytes: [4KiB, 4096]}
END
call 0 sweep twice.yaml --list
[ "$(wc -l < out)" = 1 ] || fail "the same run twice"
says err '^pcollsim sweep: 1 combinations are the same run as one before$'

# Keys of the scenario that a kind has no use for are left out; told once, not for each run.
cat > kinds.yaml << 'END'
scenario: {ranks: 4, collective: {kind: quorum, drawn: 2, arrivals: 1, bytes: 64}}
vary: {collective.kind: [solo, quorum, majority]}
repeat: 2
END
call 0 sweep kinds.yaml --list
[ "$(wc -l < out)" = 6 ] || fail "kinds: $(cat out)"
[ "$(grep left err)" = "kinds.yaml:1:49: collective.drawn is left out: it does not apply to collective.kind: solo or majority
kinds.yaml:1:59: collective.arrivals is left out: it does not apply to collective.kind: solo or majority" ] ||
    fail "keys that are left out: $(cat err)"

# From a row to a run: the scenario of an id is printed, and its run has that id.
call 0 sweep w.yaml --scenario "$id"
mv out one.yaml
call 0 run one.yaml -o one
says one/manifest.yaml "^run_id: '$id'"
call 2 sweep w.yaml --scenario "${id}0"
says err 'no run .*; expected an id that --list prints'

# Refused, with exit code 2 and nothing written.
refused() {
    printf '%s\n' "$1" > bad.yaml
    call 2 sweep bad.yaml -o none
    is_empty out
    says err "$2"
    [ ! -e none ] || fail "a refused sweep made its folder"
}
refused 'scenari: small.yaml' '^bad\.yaml:1:1: unknown key "scenari"'
refused '{scenario: small.yaml, vary: {seed: []}}' '^bad\.yaml:1:[0-9]+: an empty list'
refused '{scenario: small.yaml, vary: {ranks: [8, 0]}}' '^bad\.yaml:1:[0-9]+: ranks: "0": too small'
refused '{scenario: small.yaml, vary: {collective.kind: [quorum]}}' 'arrivals is missing'
says err 'that is the run with collective.kind=quorum$'
refused '{scenario: small.yaml, vary: {collective.kind: [quorum, solo]}}' 'arrivals is missing'
says err 'that is the run with collective.kind=quorum; list it under `exclude`'
refused '{scenario: small.yaml, vary: {collective.drawn: [2]}}' '^bad\.yaml:1:50: collective.drawn does not apply; expected'
refused '{scenario: small.yaml, vary: {seed: [1]}, exclude: [{seed: 1}]}' 'every combination is excluded'
refused '{scenario: small.yaml, vary: {ranks: [8, 9]}, repeat: 1000000}' \
    '2000000 combinations; expected at most 1000000'
call 2 sweep nothing.yaml -o none
says err 'nothing\.yaml: cannot read'
call 2 sweep w.yaml
says err 'expected -o DIR'

# Values are never run.
cat > shell.yaml << 'END'
scenario: small.yaml
vary: {name: ["$(touch bad)", "`touch bad`", "; touch bad"]}
END
call 2 sweep shell.yaml -o none
[ ! -e bad ] || fail "a value was run"
exit $failed
