# Runs promises.c. smpirun exits with 0 after a deadlock, so each rank reports.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"

call 0 platform edr-fat-tree --ranks 4 -o p.xml --hostfile hosts
"$PCS_SMPIRUN" -np 4 -platform p.xml -hostfile hosts --log=root.thres:warning \
    "$PCS_BUILD/tests/library/library_promises-smpi" > out 2> err
[ "$(grep -c passed out)" = 4 ] || fail "not all ranks passed"
exit "$failed"
