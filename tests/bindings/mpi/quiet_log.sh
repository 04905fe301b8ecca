# Under plain smpirun our calls add no lines to SimGrid's log, and the user's settings still apply.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

call 0 platform aries --ranks 8 -o p.xml --hostfile hosts
cat > job.yaml << 'END'
format: 1
ranks: 8
steps: 5
collective: {kind: majority, bytes: 1MiB}
workload: {compute: {distribution: exponential, mean: 10ms}}
END

launch() {
    "$PCS_SMPIRUN" -np 8 -platform p.xml -hostfile hosts "$@" > out 2> log
}

# Lines of an actor start with its host and its name; the lines about settings start with the time.
expect_no_line_of_an_actor() {
    says log 'xbt_cfg/INFO'
    if grep '^\[nid' log; then fail "$1 adds lines to the log"; fi
}

rank=(-no-privatize "$PCS_BUILD/pcollsim-rank" job.yaml)
launch "${rank[@]}" -o quiet
expect_no_line_of_an_actor pcollsim-rank
for setting in root.thres:verbose smpi.thres:info smpi_request.thres:info; do
    launch "--log=$setting" "${rank[@]}" -o "$setting"
    says log 'smpi_request/INFO. request cancelled'
    same quiet "$setting"
done

program=$PCS_BUILD/tests/library/library_quiet_log-smpi
launch "$program"
expect_no_line_of_an_actor libpcoll
mv out quiet.out
says quiet.out '^finished at 0\.0[0-9]+ s$'
launch --log=smpi_request.thres:info "$program"
says log 'request cancelled'
cmp out quiet.out || fail "the log changes the simulated time"

# The ring of SMPI remarks on the short vectors with which pcoll_open() compares the options.
launch --cfg=smpi/allreduce:lr "$program"
expect_no_line_of_an_actor pcoll_open
launch --cfg=smpi/allreduce:lr --log=smpi_colls.thres:info "$program"
says log 'smpi_colls/INFO'

# A warning of the same category stays, unless the user hides it.
! launch "$program" mismatch || fail "the tests would overlook a warning"
PCS_EXPECTED_LOG='Mismatched datatypes|MPI_ERR_TYPE' launch "$program" mismatch
says log 'smpi_request/WARNING. Mismatched datatypes'
launch --log=root.thres:error "$program" mismatch
is_empty log
exit "$failed"
