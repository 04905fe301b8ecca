# The suites of bench, and its options of release 0.1.0. No figure is held against a clock.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
call 0 bench --suite compare --ranks 256 --repetitions 1 --baseline "$PCS_BUILD/pcollsim"
says out '^5 seeds +256 +[0-9.]+ s +[0-9]+ +[0-9.]+ s +[0-9.]+ '
call 0 bench --suite congestion --ranks 64 --repetitions 1
says out '^tree, solo, ResNet-50 +64 +[0-9.]+ s +[0-9]+$'
call 2 bench --suite nothing
call 2 bench --suite messages --ranks 8
call 2 bench --suite messages --baseline missing
call 2 bench --ranks 4,6
call 2 bench --bytes 6
call 2 bench stray
echo 'my notes' > notes.txt
call 2 bench --csv notes.txt
call 2 bench --page notes.txt
says notes.txt '^my notes$'

call 0 bench --suite smpi --ranks 64 --repetitions 1
# The ranks' phantom gradients overlap, so the resident size stays far below 64 times 100 MB.
awk '/^mpi, 100 MB/ { found = $NF < 1000 } END { exit !found }' out || fail "resident size: $(cat out)"
call 0 bench --ranks 4 --rounds 3 --bytes 64 --repetitions 1 --csv rates.csv --page page.md
says page.md '^\| aries \| solo \| 4 \|'
# Each of 4 ranks sends 2 messages in each of 3 rounds, and a broadcast takes 3 more.
says rates.csv '^flat,4,3,64,sync,1,.*,24,[0-9.]*$'
says rates.csv '^flat,4,3,64,built-in sync,1,.*,24,[0-9.]*$'
says rates.csv '^flat,4,3,64,bare with tokens,1,.*,33,[0-9.]*$'
exit "$failed"
