# run_script.sh loads this before every script test, so that a failure tells where it happened.

# failure_place: the file and line of each call that led here, from the outermost one.
failure_place() {
    local frame place=
    for ((frame = 1; frame < ${#BASH_SOURCE[@]} - 1; frame++)); do
        place="${BASH_SOURCE[frame + 1]#"$PCS_SOURCE/"}:${BASH_LINENO[frame]}${place:+ > }$place"
    done
    echo "$place"
}

# show_output: the end of what the last command under test has written.
show_output() {
    local file
    for file in out err; do
        [ ! -f $file ] || [ ! -s $file ] || { echo "--- the end of $PWD/$file:" && tail -n 10 $file; }
    done
}

report_exit() {
    [[ $- == *e* ]] || return 0
    echo "FAILED at $(failure_place): exit code $1 of: $2"
    show_output
} >&2

set -E
trap 'report_exit $? "$BASH_COMMAND"' ERR
