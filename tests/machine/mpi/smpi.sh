# The machine smpi: by the command, by hand, with other contexts, on the user's own platform.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
small_scenario
mkdir tmp
export TMPDIR=$PWD/tmp

call 0 run small.yaml --machine smpi -o a
says a/manifest.yaml '^machine: smpi$'
for file in steps.csv rounds.csv summary.csv scenario.yaml manifest.yaml platform.xml hosts.txt; do
    [ -s a/$file ] || fail "a/$file is missing or empty"
done
call 2 run small.yaml --machine smip -o b
says err 'expected built-in, smpi, rounds or mpi'
call 2 run small.yaml --machine built-in --set collective.kind=mpi -o b
says err '^collective.kind: mpi needs the machine smpi$'
[ ! -e b ] || fail "a refused run left a folder"

# Every scenario of the project runs with another kind; what that one has no use for is told once.
for scenario in "$PCS_SOURCE"/workloads/scenarios/*.yaml; do
    for kind in mpi solo topka; do
        call 0 run "$scenario" --set collective.kind=$kind --dry-run
    done
done
call 0 run "$PCS_SOURCE/workloads/scenarios/sparse.yaml" --set collective.kind=topka --dry-run
[ "$(sed 's/.*yaml:[0-9:]* //; s/ is left out: .*//' err)" = "$(printf 'collective.tau_prime\ncollective.tau')" ] ||
    fail "left out: $(cat err)"

# --dry-run: the line alone on stdout, and nothing is written.
before=$(ls)
call 0 run small.yaml --dry-run
is_empty err
[ "$(wc -l < out)" = 1 ] || fail "--dry-run prints $(wc -l < out) lines"
says out 'smpirun -np 8 -no-privatize -platform platform\.xml -hostfile hosts\.txt '
says out ' --cfg=smpi/simulate-computation:no .*pcollsim-rank.? scenario\.yaml -o result$'
[ "$(ls)" = "$before" ] || fail "--dry-run wrote something"
cp out line

# By hand, in a folder that --dry-run made ready, and inside a result folder. smpirun itself takes a
# blank in TMPDIR for the end of a word.
call 0 run small.yaml --dry-run -o ready
cmp out line || fail "with -o the line is another"
[ "$(ls ready)" = "$(printf '%s\n' hosts.txt platform.xml scenario.yaml)" ] ||
    fail "ready has $(ls ready)"
mkdir empty
call 0 run small.yaml --dry-run -o empty --force
[ "$(ls -d empty*)" = empty ] || fail "--dry-run --force left $(ls -d empty*)"
(cd ready && env -u TMPDIR bash ../line > ../hand.log 2>&1) || fail "the line by hand: $(cat hand.log)"
same a ready/result
(cd a && env -u TMPDIR bash ../line > ../hand.log 2>&1) || fail "the line inside a result: $(cat hand.log)"
same a a/result

# Rank after rank as threads instead of coroutines.
rm -r ready/result
(cd ready && env -u TMPDIR bash -c "$(cat ../line) --cfg=contexts/factory:thread" > ../hand.log 2>&1) ||
    fail "thread contexts: $(cat hand.log)"
same a ready/result

# The user's own files, four ranks on the first host, with a blank in their path.
mkdir 'c $d'
"$pcollsim" platform flat --ranks 5 -o "c \$d/p.xml"
printf 'node-0:4\nnode-1\nnode-2\nnode-3:2\n' > "c \$d/p.hosts"
cat > "c \$d/user.yaml" << 'END'
ranks: 8
steps: 3
barrier: true
collective: {kind: majority, bytes: 1KiB}
platform: {file: p.xml, hostfile: p.hosts}
END
call 0 run "c \$d/user.yaml" -o user
[ "$(tr '\n' ' ' < user/hosts.txt)" = 'node-0 node-0 node-0 node-0 node-1 node-2 node-3 node-3 ' ] ||
    fail "hosts.txt: $(cat user/hosts.txt)"
[ ! -e user/platform.xml ] || fail "the user's platform file was copied"
call 0 run "c \$d/user.yaml" --dry-run
(cd user && env -u TMPDIR bash ../out > ../hand.log 2>&1) || fail "the line of the user's files: $(cat hand.log)"
same user user/result

# Phantom gradients above SMPI's piece of 1 MiB.
call 0 run small.yaml --set collective.kind=mpi --set collective.bytes=4MiB --set steps=2 -o large
call 0 run small.yaml --machine smpi --set collective.bytes=4MiB --set steps=2 -o large-solo
# Also by hand with a setting under which SMPI would copy them.
call 0 run large-solo/scenario.yaml --machine smpi --dry-run
(cd large-solo && env -u TMPDIR bash -c "$(cat ../out) --cfg=smpi/shared-malloc:off" > ../hand.log 2>&1) ||
    fail "buffers that are not shared: $(cat hand.log)"
same large-solo large-solo/result

# Kind mpi by hand: without the algorithm that the schedule stands for the ranks refuse.
call 0 run small.yaml --set collective.kind=mpi --set collective.schedule=rabenseifner -o mpi
by_hand() {
    env -u TMPDIR smpirun -np 8 -no-privatize -platform mpi/platform.xml -hostfile mpi/hosts.txt \
        --cfg=smpi/simulate-computation:no "$@" "$PCS_BUILD/pcollsim-rank" mpi/scenario.yaml \
        -o mpi_by_hand > hand.log 2>&1
}
if by_hand --cfg=smpi/allreduce:rdb; then fail "another algorithm was accepted"; fi
says hand.log 'give smpirun --cfg=smpi/allreduce:rab_rdb'
by_hand --cfg=smpi/allreduce:rab_rdb || fail "kind mpi by hand: $(cat hand.log)"
same mpi mpi_by_hand
[ -z "$(ls tmp)" ] || fail "left in TMPDIR: $(ls tmp)"
exit $failed
