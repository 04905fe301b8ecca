# File systems without locks, or with locks that other hosts do not see.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
echo '{scenario: small.yaml, repeat: 8}' > w.yaml
to_do 8 w.yaml -o reference
call 0 run small.yaml --set seed=2 -o second

cat > launcher << 'END'
#!/bin/sh
case "$*" in *--report-options*) exec smpirun "$@" ;; esac
# A second run with the same output folder comes and goes while the first is under way.
(cd "$HERE" && "$PCS_BUILD/pcollsim" run small.yaml --set seed=2 -o "$PCS_TEST_LOCKS")
exec smpirun "$@"
END
chmod +x launcher
export HERE=$PWD LD_LIBRARY_PATH=$PCS_BUILD/tests/run/store LD_PRELOAD=libno_locks.so
for mode in none local; do
    PCS_TEST_LOCKS=$mode PCOLLSIM_SMPIRUN=./launcher call 1 run small.yaml --machine smpi -o $mode
    same second $mode
done

echo mine > none/notes.txt
call 0 run small.yaml -o none --force
says err 'warning: the file system of none has no shared locks'
equal "$(cat none/notes.txt) $(echo none*)" 'mine none'

for i in 1 2 3; do "$pcollsim" sweep w.yaml -o thrice -q 2> "err$i" & done
wait
says err3 'warning: the file system of thrice has no shared locks'
identical reference/results.csv thrice/results.csv

export PCS_TEST_LOCKS=local PCS_TEST_MOUNTS=$PWD/mounts
for option in localflock local_lock=all flock local_lock=none; do
    echo "36 35 $(stat -c %Hd:%Ld w.yaml) / /scratch rw - lustre server:/fs rw,$option,acl" > mounts
    to_do 8 w.yaml -o $option
    grep -c 'no shared locks' err >> warned || true
done
equal "$(xargs < warned)" '1 1 0 0'
equal "$(find localflock -name 'rows-1-of-1.*' | wc -l)" 1
exit "$failed"
