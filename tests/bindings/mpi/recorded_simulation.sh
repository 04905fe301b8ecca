# recorded_simulation.sh smpi: recorded times, which are exact under SMPI, and the keys that describe
# a simulation.
set -eu
# shellcheck source=tests/bindings/mpi/recording_checks.sh
. "$PCS_SOURCE/tests/bindings/mpi/recording_checks.sh"
ulimit -c 0

digest() {
    echo "\"$(sha256sum | cut -c 1-16)\""
}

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
equals "$(key many platform)" '"\"a\\?:#?é.xml"'
call 0 report many
equals "$(key many platform_digest)" "$(digest < platform.xml)"
says many/recording.yaml '^simgrid_options: "smpi/privatization:no .* smpi/os:0:0:0 smpi/or:0:0:0[ "]'

# The program computes for 20 ms of processor time, and each write takes 100 ms more.
speed=$(grep -o 'speed="[^"]*' platform.xml | head -n 1 | cut -d '"' -f 2)
launcher=("$PCS_SMPIRUN" -platform platform.xml --cfg=smpi/simulate-computation:yes
    "--cfg=smpi/host-speed:$speed")
# SimGrid 4.1 prefers libc's lseek() to that of the program, unless the program is preloaded.
ln -s "$(program recorded)" slow.so
[ -n "${PCS_SANITIZER:-}" ] || launcher+=(-wrapper 'env LD_PRELOAD=./slow.so')
for rule in majority 'quorum 1 grace=1ms'; do
    SLOW_FILES=1 RULE=$rule record "charged $rule" 2 recorded compute 3
    if [ -z "${PCS_SANITIZER:-}" ]; then says out 'slow write'; fi
    awk -F , 'FNR == 2 && $3 < 0.019 || FNR > 1 && $3 + $4 > 0.095 { print; bad = 1 }
        END { exit bad }' "charged $rule"/rank-*.csv || fail "$rule: the wrong work was charged"
done
exit $failed
