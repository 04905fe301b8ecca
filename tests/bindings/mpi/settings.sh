# settings.sh MPI: runs settings.c with delays and a recording.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

read -ra launcher <<< "$PCS_LAUNCHER"
if [ "$1" = smpi ]; then
    call 0 platform flat --ranks 4 -o net.xml
    launcher=("$PCS_SMPIRUN" -platform net.xml --log=root.thres:warning)
fi
launcher+=(-np 4 "$PCS_BUILD/tests/library/library_settings-$1")
call 0 workload '{distribution: exponential, mean: 1ms}' --ranks 4 --samples 16 --draws delays.csv

for schedule in auto two-level mixed-radix; do
    PCOLL_DELAYS=delays.csv PCOLL_RECORD=$schedule "${launcher[@]}" $schedule > out 2> err
    [ "$(grep -o passed out | wc -l)" = 4 ] || fail "$schedule has changed a setting"
done
if [ "$1" = smpi ]; then
    PCS_EXPECTED_LOG=TRUNCATE "${launcher[@]}" two-level mistake > out 2> err || true
    says err MPI_ERR_TRUNCATE
    ! grep -q 'went on' out || fail "the program has survived its own error"
fi
exit "$failed"
