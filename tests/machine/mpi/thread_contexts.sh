# Waits with a time limit give the same results with SimGrid's thread contexts as with its default.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

# Rank i computes for (i + 1) ms. A quorum of 2 is complete at 2 ms, so a grace time of 500 us runs
# out, whereas one of 5 ms is ended early by the last rank.
cat > job.yaml << 'END'
format: 1
ranks: 4
steps: 4
barrier: true
platform: {model: flat}
collective: {kind: quorum, arrivals: 2, bytes: 64KiB}
workload:
  compute: {distribution: constant, value: 1ms}
  delay: {distribution: linear-skew, step: 1ms}
END
call 0 platform flat --ranks 4 -o p.xml --hostfile hosts

# check GRACE PARTICIPANTS
check() {
    local setting=collective.grace=$1
    call 0 run job.yaml --set "$setting" --machine smpi -o "default-$1"
    "$PCS_SMPIRUN" -np 4 -no-privatize -platform p.xml -hostfile hosts --cfg=contexts/factory:thread \
        "$PCS_BUILD/pcollsim-rank" job.yaml --set "$setting" -o "threads-$1" > log 2>&1 ||
        fail "smpirun: $(cat log)"
    same "default-$1" "threads-$1"
    [ "$(cut -d, -f6 "threads-$1/rounds.csv" | xargs)" = "active $2 $2 $2 $2" ] ||
        fail "grace $1: expected $2 active ranks in each round: $(cat "threads-$1/rounds.csv")"
}

check 500us 2
check 5ms 4
exit "$failed"
