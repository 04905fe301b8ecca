# recording.sh MPI: the directory of a recording, its keys, and jobs that do not end well.
set -eu
# shellcheck source=tests/library/recording_checks.sh
. "$PCS_SOURCE/tests/library/recording_checks.sh"
ulimit -c 0

# key DIRECTORY NAME
key() {
    sed -n "s/^$2: //p" "$1/recording.yaml"
}

digest() {
    echo "\"$(sha256sum | cut -c 1-16)\""
}

# ---- the files

record a/b/r/ 2 recorded plain
all_passed 2
is_empty err
equals "$(grep -Ev '^(hosts|run|platform|simgrid)' a/b/r/recording.yaml | xargs)" \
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

# MPICH 4.0 can fail one assertion in MPI_Finalize() if a vector is still open (docs/library.md).
for _ in 1 2 3 4 5; do
    rm -rf unclosed
    record unclosed 2 recorded no_close 7 || true
    grep -q 'Assertion failed in file src/mpi/init/mutex.c' err || break
done
equals "$(rows unclosed/rank-1.csv) $(key unclosed closed)" '7 true'

# ---- a full disk

steps=200
if [ "$mpi" = smpi ]; then steps=2000; fi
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
    exit $failed
fi

# ---- only under SMPI, where times are exact

record timeout 3 recorded timeout 7 || true
equals "$(rows timeout/rank-0.csv) $(key timeout closed)" '7 '

RULE=majority record times 4 marked buckets=3 rest=20 leave=1
equals "$(xargs < times/buckets.csv)" \
    'name,elements,ready bucket0,240,1.0000 bucket1,240,0.5000 bucket2,240,0.0000'
equals "$(key times backward_share)" 0.5000
# Rank 0 sleeps 1,404 us in its first step, and posts its first bucket after half of that.
equals "$(awk -F , 'NR == 2 { printf "%.6f %.6f", $3, $7 }' times/rank-0.csv)" '0.001404 0.000702'
awk -F '[ ,]' '/^opened_s/ { s += $2 } /^trained_s/ { s -= $2 } /^0,/ { s += $3 + $4 }
    END { exit s * s > 1e-14 }' out times/rank-0.csv || fail "the rows do not add up to the run"

# More ranks than descriptors, on fewer hosts, and a platform with an awkward name.
name=$'"a\\\x01:#\xff\xc3\xa9.xml'
cp platform.xml "$name"
"$pcollsim" platform flat --ranks 8 --hostfile all.txt -o - > /dev/null
head -n 3 all.txt > hosts.txt
launcher=("$PCS_SMPIRUN" -platform "$name" -hostfile hosts.txt -no-privatize)
(ulimit -n 32 && record many 42 marked steps=2 --cfg=smpi/os:0:0:0 --cfg=smpi/or:0:0:0)
equals "$(rows many/rank-41.csv) $(key many hosts)" '2 3'
equals "$(key many hosts_digest)" "$(for _ in {1..14}; do cut -d : -f 1 hosts.txt; done | digest)"
equals "$(key many platform)" '"\"a\\\u0001:#?é.xml"'
equals "$(key many platform_digest)" "$(digest < platform.xml)"
says many/recording.yaml '^simgrid_options: "smpi/privatization:no .* smpi/os:0:0:0 smpi/or:0:0:0[ "]'

# The program computes for 20 ms of processor time, and each write takes 100 ms more.
speed=$(grep -o 'speed="[^"]*' platform.xml | head -n 1 | cut -d '"' -f 2)
launcher=("$PCS_SMPIRUN" -platform platform.xml --cfg=smpi/simulate-computation:yes
    "--cfg=smpi/host-speed:$speed")
SLOW_FILES=1 RULE=majority record charged 2 recorded compute 3
if [ -z "${PCS_SANITIZER:-}" ]; then says out 'slow write'; fi
awk -F , 'FNR == 2 && $3 < 0.019 || FNR > 1 && $3 + $4 > 0.095 { print; bad = 1 } END { exit bad }' \
    charged/rank-*.csv || fail "the wrong work was charged as computation"
exit $failed
