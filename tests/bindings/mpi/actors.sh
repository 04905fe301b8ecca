# Under SMPI, the library's actors do not count as ranks and do not accumulate.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"

call 0 platform edr-fat-tree --ranks 4 -o p.xml --hostfile hosts-1
sed -n '1,2{p;p}' hosts-1 > hosts-2

# passes RANKS_PER_NODE ARGUMENT...: smpirun exits with 0 after a deadlock, so each rank reports.
passes() {
    "$PCS_SMPIRUN" -np 4 -platform p.xml -hostfile "hosts-$1" --log=root.thres:warning \
        "$PCS_BUILD/tests/library/library_actors-smpi" "$@" > out 2> err || fail "smpirun $*"
    [ "$(grep -c passed out)" = 4 ] || fail "actors $*"
}

passes 2 node two-level mixed-radix timeout short-grace finalize
passes 1 collectives --cfg=smpi/coll-selector:mpich
[ -z "${PCS_QUICK:-}" ] || exit "$failed"

for name in node two-level mixed-radix long-grace; do passes 1 "$name"; done
for selector in mvapich2 impi; do passes 1 collectives "--cfg=smpi/coll-selector:$selector"; done
passes 2 finalize --cfg=smpi/async-small-thresh:0 --cfg=smpi/send-is-detached-thresh:0
exit "$failed"
