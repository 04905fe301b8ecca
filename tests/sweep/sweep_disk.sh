# Disks that are full or read-only: told, nothing lost, and the next sweep goes on.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
if [ -z "${PCS_TEST_INSIDE:-}" ]; then
    # Mounts of our own need root and go with the namespace that they are made in.
    unshare --mount true 2> /dev/null || {
        echo "SKIPPED: no file systems can be mounted here (unshare --mount)"
        exit 77
    }
    exec env PCS_TEST_INSIDE=1 unshare --mount bash "$0"
fi
rm -rf ./*
mkdir full
mount -t tmpfs -o size=20k none full 2> /dev/null || {
    echo "SKIPPED: no tmpfs can be mounted here"
    exit 77
}
small_scenario
printf 'scenario: small.yaml\nrepeat: 60\n' > w.yaml
call 0 sweep w.yaml -o whole

# Some rows fit, others do not.
call 1 sweep w.yaml -o full/sweep
says err 'cannot write full/sweep/rows-1-of-1: No space left on device'
says err 'stopped; the same command goes on from here'
[ -s full/sweep/rows-1-of-1 ] || fail "nothing fits"
[ "$(tail -c 1 full/sweep/rows-1-of-1 | od -An -c)" = '  \n' ] || fail "the last row is cut off"
call 1 sweep w.yaml -o full/sweep
# The rows fit, results.csv does not.
mount -o remount,size=56k full
call 1 sweep w.yaml -o full/sweep
says err 'cannot write full/sweep/.*\.csv: No space left on device'
[ ! -e full/sweep/results.csv ] || fail "half of results.csv is there"
# With more room it goes on.
mount -o remount,size=1m full
call 0 sweep w.yaml -o full/sweep
says err '60 runs, 0 to do'
cmp whole/results.csv full/sweep/results.csv || fail "another results.csv after a full disk"

mount -o remount,ro full
call 1 sweep w.yaml -o full/sweep
says err 'cannot write to the directory full/sweep: Read-only file system'
call 2 sweep w.yaml -o full/new
says err 'cannot make the directory full/new: Read-only file system'
exit $failed
