# Sourced by the tests of PCOLL_RECORD, whose first argument is the MPI.
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
mpi=$1
rm -rf ./*
unset PCOLL_RECORD
export RULE=sync
read -ra launcher <<< "$PCS_LAUNCHER"
if [ "$mpi" = smpi ]; then
    "$pcollsim" platform flat --ranks 8 -o platform.xml
    launcher=("$PCS_SMPIRUN" -platform platform.xml --log=root.thres:warning)
fi

# program NAME: prints the path of a test program.
program() {
    echo "$PCS_BUILD/tests/library/library_$1-$mpi"
}

# record DIRECTORY RANKS NAME ARGUMENT...: runs a test program into the files out and err.
record() {
    PCOLL_RECORD=$1 "${launcher[@]}" -np "$2" "$(program "$3")" "${@:4}" > out 2> err
}

# equals ACTUAL EXPECTED
equals() {
    [ "$1" = "$2" ] || fail "got '$1', expected '$2'"
}

# all_passed RANKS: smpirun exits with 0 after a deadlock, so every rank must report.
all_passed() {
    equals "$(grep -o passed out | wc -l)" "$1"
}

# rows FILE: prints the number of rows, or else the first line that is malformed.
rows() {
    local seconds='[0-9]+\.[0-9]{9}'
    local row="^[0-9]+,[0-9]+,$seconds,$seconds,[0-9]+,-?[0-9]+,$seconds,[0-9]{9},[0-9]+\$"
    tail -n +2 "$1" | grep -Ev -m 1 "$row" || echo $(($(wc -l < "$1") - 1))
}

# key DIRECTORY NAME
key() {
    sed -n "s/^$2: //p" "$1/recording.yaml"
}
