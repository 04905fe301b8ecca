# Help, versions and bad usage: what goes to which stream, with which exit code.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"

call 0 --help
is_empty err
says out '^Usage: pcollsim COMMAND'
cp out commands
call 0
is_empty err
cmp out commands || fail "pcollsim alone does not list the commands"
while read -r command; do
    # shellcheck disable=SC2086 # a command can have two words
    call 0 $command --help
    is_empty err
    says out "^Usage: pcollsim $command "
    says out '--help'
    cp out help
    call 0 help $command
    cmp out help || fail "help $command is not $command --help"
    says "$PCS_BUILD/pages/pcollsim-${command// /-}.1" '^.SH SYNOPSIS'
done < <(sed -n '/^Commands:/,/^$/s/^  \(.*[^ ]\)   *.*/\1/p' commands)
grep -q '^  run  ' commands && grep -q '^  info  ' commands || fail "commands are missing"

for option in --version -V; do
    call 0 $option
    is_empty err
    says out '^pcollsim [0-9]+\.[0-9]+\.[0-9]+$'
done

# -q: only results and errors.
small_scenario
call 0 run small.yaml -q -o quiet --force
is_empty err
says out '^Ranks wait and communicate for '

# Bad usage: nothing on stdout, the message and the usage on stderr.
bad() {
    local pattern=$1
    shift
    call 2 "$@"
    is_empty out
    says err "$pattern"
    says err '^Usage: pcollsim |pcollsim help'
}
bad 'unknown command nonsense' nonsense
bad 'unknown option --nonsense' --nonsense
call 2 reprot
is_empty out
says err 'unknown command reprot .did you mean report'
call 2 help reprot
says err 'did you mean report'
bad 'too few arguments' run
bad 'one argument too many: b' run a b
bad "unrecognized option '--nonsense'" run --nonsense a
bad "invalid option -- 'x'" run -x a
bad "option requires an argument -- 'o'" run a -o
bad "option '--set' requires an argument" run a --set
bad "option '--force' doesn't allow an argument" run a --force=1
bad 'nonsense is no section and no key' info nonsense
bad '--jobs 1x; expected a whole number from 1 to ' sweep first -o x -j 1x
bad 'one argument too many: keys' info versions keys

# The spellings that release 2.0.0 deleted get the same refusals.
for option in links rendering groups chassis routers nodes blue-links paths levels leaf-hosts \
    pod-leaves taper scale ranks-per-node placement-file background background-share \
    background-spread reduced reduced-links reduced-names reduced-to placement seed; do
    bad "unrecognized option '--$option'" platform small.yaml "--$option" 2
done
for topic in kinds triggers schedules types payloads results platforms renderings placements traces; do
    bad "$topic is no section and no key" info $topic
done
bad "unrecognized option '--no-preload'" run small.yaml --no-preload
bad "unrecognized option '--hosts'" sweep first -o x --hosts small.yaml
bad "unrecognized option '--moved-from'" sweep first -o x --moved-from "$PWD"
bad '--engine hosts: expected local or slurm' sweep first -o x --engine hosts
bad 'unknown command sweep-job' sweep-job 0123456789abcdef
bad 'one argument too many: page.md' bench --markdown page.md
bad 'one argument too many: page.md' validate hyperplane --markdown page.md
for command in bench validate; do
    bad "option '--markdown' doesn't allow an argument" $command --markdown=page.md
done
call 2 validate --markdown page.md
says err 'unknown experiment page.md'
call 0 sweep --help
says out '--yes'

# Every section of info, which it lists; and a key, with its values.
call 0 info
is_empty err
sections=$(sed -n 's/^pcollsim info \([a-z]*\) .*/\1/p' out)
[ "$(echo "$sections" | wc -l)" -ge 8 ] || fail "info lists: $(cat out)"
for section in $sections; do
    call 0 info "$section"
    is_empty err
    [ "$(wc -l < out)" -ge 4 ] || fail "section $section has no rows"
done
for key in collective.late late collective; do
    call 0 info $key
    says out '^  collective\.late$'
    says out '^ +replace +only the newest is kept$'
done
call 0 info keys
for key in ranks collective.bytes workload.delay costs.reduce output.trace; do
    says out "^  $key\$"
done
says out 'allowed: a whole number from 1 to 65536'
call 0 info distributions
says out '^  linear-skew +'
says out '^      sigma +'
call 0 info versions
says out '^  SimGrid +[34]\.'

# A full disk shows in the exit code.
if [ -c /dev/full ]; then
    code=0
    "$pcollsim" info > /dev/full 2> err || code=$?
    [ $code = 1 ] || fail "info on a full disk: exit code $code"
    says err 'cannot write'
fi
exit $failed
