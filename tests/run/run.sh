# A run by the command, again, under other names: the same bytes.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
small_scenario

call 0 run small.yaml -o a
says err 'the result is in a$'
says out '^Ranks wait and communicate for [0-9.]+ % of the time\.$'
says out '^kind  step time  call latency  on time  staleness  max$'
[ "$(grep -c ' us\b' out)" = 1 ] || fail "the times are printed twice"
[ "$(wc -l < out)" -le 15 ] || fail "more than 15 lines"
[ "$(ls a)" = "$(printf '%s\n' hosts.txt manifest.yaml platform.xml rounds.csv scenario.yaml steps.csv summary.csv)" ] ||
    fail "a has $(ls a)"
[ "$(tail -1 a/manifest.yaml)" = 'finished: true' ] || fail "no end marker"
says a/manifest.yaml '^machine: built-in$'
[ "$(wc -l < a/steps.csv)" = 41 ] || fail "steps.csv has $(wc -l < a/steps.csv) lines, not 1 + 8 * 5"
call 0 run small.yaml -o b
same a b

# Nothing is left beside the folders, and the standard name is NAME-RUNID.
call 0 run small.yaml
id=$(sed -n "s/^run_id: '\(.*\)'$/\1/p" a/manifest.yaml)
same a "small-$id"
[ "$(ls -d ./*)" = "$(printf '%s\n' ./a ./b ./err ./out "./small-$id" ./small.yaml | sort)" ] ||
    fail "left: $(ls)"

# --set, and another seed gives other numbers.
call 0 run small.yaml --set seed=2 --set name=other -o seed2
if cmp -s a/steps.csv seed2/steps.csv; then fail "another seed, the same steps.csv"; fi
says seed2/scenario.yaml '^seed: 2$'

# An existing folder stays, unless --force and the new run is good.
call 2 run small.yaml --set seed=2 -o b
same a b
call 0 run small.yaml --set seed=2 --set name=other -o b --force
same seed2 b
mkdir empty
call 0 run small.yaml -o empty --force
same a empty

# Names that a shell would take apart.
mkdir "a b's"
cp small.yaml "a b's/s c.yaml"
call 0 run "a b's/s c.yaml" --set name=small -o "a b's/r \$x"
same a "a b's/r \$x"

# A reader that goes away leaves a finished folder and nothing else.
"$pcollsim" run small.yaml -o piped 2> err | true
[ -s piped/manifest.yaml ] && [ -z "$(ls -d piped.tmp* 2> /dev/null)" ] ||
    fail "a closed pipe: $(ls -d piped*)"

exit $failed
