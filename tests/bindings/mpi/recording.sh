# recording.sh MPI: the directory of a recording, its keys, and jobs that do not end well.
set -eu
# shellcheck source=tests/bindings/mpi/recording_checks.sh
. "$PCS_SOURCE/tests/bindings/mpi/recording_checks.sh"
ulimit -c 0

# ---- the files

record a/b/r/ 2 recorded plain
all_passed 2
is_empty err
equals "$(grep -Ev '^(hosts|run|launch|platform|simgrid|copy_ps|reduce_ps)' a/b/r/recording.yaml | xargs)" \
    "format: 1 source: libpcoll rule: sync ranks: 2 gradient_bytes: 4 gradient_bits: 32 \
warmup_steps: 0 backend: $mpi program: library_recorded-$mpi buckets: 1 schedule: auto seed: 7 \
backward_share: 0.0000 closed: true"
equals "$(cut -d , -f 1,2,5,6,8,9 a/b/r/rank-1.csv | sed "s/,$(key a/b/r run),/,RUN,/" | xargs)" \
    'rank,step,round,taken_round,run,rests 1,0,0,0,RUN,0 1,1,1,1,RUN,0 1,2,2,2,RUN,0'

# ---- nothing is overwritten

cp -r a/b/r first
mkdir a/b/r-2 a/b/r-3 a/b/r-5
echo mine | tee a/b/r-2/buckets.csv a/b/r-3/rank-9.csv a/b/r-4 > a/b/r-5/notes.txt
record a/b/r// 2 recorded plain
diff -r first a/b/r || fail "the first recording has changed"
equals "$(cat a/b/r-[23]/* a/b/r-4 a/b/r-5/notes.txt | xargs)" 'mine mine mine mine'
equals "$(rows a/b/r-5/rank-0.csv)" 3

for _ in 1 2 3; do record race 2 recorded plain & done
wait
for directory in race race-2 race-3; do
    equals "$(tail -qn 1 $directory/rank-[01].csv | cut -d , -f 8 | uniq)" "$(key $directory run)"
done

# ---- two launches, each with two communicators that have two vectors

for _ in 1 2; do GROUPS_N=2 VECTORS=2 STEPS=2 record launches/r 4 habits; done
for directory in launches/*; do key "$directory" launch; done | sort > launches.txt
equals "$(uniq -c launches.txt | awk '{ print $1 }' | xargs)" '2 2 2 2'
equals "$(cut -d / -f 1 launches.txt | uniq -c | awk '{ print $1 }' | xargs)" '4 4'

# ---- a directory that cannot be written

touch file
record file/r 3 recorded plain
equals "$(grep -cF -- "-74 rank 0 cannot record in $(pwd -P)/file/r: Not a directory" out)" 3
all_passed 3
mkdir -m 555 locked
if [ ! -w locked ]; then
    record locked/r 2 recorded plain
    says out '^-74 .*/locked/r: Permission denied'
fi

# ---- jobs that end early

record killed 2 recorded kill 70 || true
equals "$(rows killed/rank-0.csv) $(rows killed/rank-1.csv) $(key killed closed)" '70 70 '
record aborted 2 recorded abort 200 || true
[ "$(rows aborted/rank-1.csv)" -gt $((200 - 64)) ] || fail "64 rows or more are missing"
equals "$(key aborted ranks) $(key aborted closed)" '2 '

# MPICH 4.0 can fail one assertion in MPI_Finalize() if a vector is still open (docs/reference/libpcoll.md).
for _ in 1 2 3 4 5; do
    rm -rf unclosed
    record unclosed 2 recorded no_close 7 || true
    grep -q 'Assertion failed in file src/mpi/init/mutex.c' err || break
done
equals "$(rows unclosed/rank-1.csv) $(key unclosed closed)" '7 true'

# ---- a full disk

steps=200
if [ "$mpi" = smpi ]; then steps=1000; fi
record full 2 recorded full $steps
all_passed 2
equals "$(grep -c 'warning: the recording in .*/full ends early.*File too large' err)" 1
[ "$(rows full/rank-1.csv)" -ge 32 ] || fail "the first rows are missing"
equals "$(tail -c 1 full/rank-1.csv)$(key full closed)" ''

if [ "$mpi" != smpi ]; then
    # Each rank works in a directory of its own, like hosts without a shared file system. Only rank 0
    # has the variable.
    cat > apart.sh << 'END'
rank=${PMI_RANK:-$OMPI_COMM_WORLD_RANK}
cd "host$rank"
[ "$rank" != 0 ] || export PCOLL_RECORD=/proc/self/cwd/$1
exec "$2" stay
END
    mkdir -p host0 host1/r
    echo mine | tee host1/r/rank-1.csv > host1/blocked
    "${launcher[@]}" -np 2 sh apart.sh r "$(program recorded)" > out 2> err
    equals "$(echo host0/*/* host1/r-2/* host1/r/*) $(cat host1/r/*)" \
        "host0/r-2/buckets.csv host0/r-2/rank-0.csv host0/r-2/recording.yaml host1/r-2/rank-1.csv \
host1/r/rank-1.csv mine"
    equals "$(key host0/r-2 hosts)" 1
    "${launcher[@]}" -np 2 sh apart.sh blocked "$(program recorded)" > out 2> err
    equals "$(grep -c '^-74 rank 1 cannot record in .*/blocked: Not a directory' out)" 2
    [ ! -e host0/blocked ] || fail "the failed job has left files"
fi
exit $failed
