# The memory of a long run does not grow with its messages, only with what the summary keeps of calls;
# and that of a report by some bytes for each of them.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
cat > base.yaml << 'END'
name: long
ranks: 16
steps: 100
platform: {model: flat}
collective: {kind: solo, bytes: 256KiB}
workload:
  compute: {distribution: constant, value: 1ms}
  delay: {distribution: lognormal, median: 1ms, sigma: 0.5}
output: {trace: summary}
END

# memory STEPS OVERRIDE...: bytes at the end of the run
memory() {
    local steps=$1
    shift
    rm -rf run
    "$pcollsim" run base.yaml --set steps=$steps "$@" -o run > out 2> err || fail "run $*"
    sed -n 's/^memory_bytes: \([0-9]*\).*/\1/p' run/manifest.yaml
}

# grows OVERRIDE...: by how many bytes a step. The summary keeps 8 to 12 of each of its 16 calls, in each
# bucket; there are as many messages, or more.
grows() {
    local at_most=1000 short long
    short=$(memory 100 "$@")
    long=$(memory 1100 "$@")
    echo "$(((long - short) / 1000)) bytes a step: $*"
    [ $(((long - short) / 1000)) -le "$at_most" ] || fail "expected at most $at_most"
}

# 64 messages a round, or four times as many.
grows
grows --set collective.kind=majority
grows --set costs.preset=fflib-daint
# All ranks start each round, and tokens wait for the helpers.
grows --set collective.bytes=512 --set 'workload={compute: {distribution: constant, value: 0s}}'
grows --set collective.buckets=4 --set collective.overlap=true
grows --set collective.kind=dense-ovlp --set collective.buckets=4

# A million rows. The address space is more than what is resident, so this is the stricter limit.
mkdir million
printf '%s\n' 'ranks: 256' 'steps: 4096' 'collective: {kind: solo}' > million/scenario.yaml
echo 'finished: true' > million/manifest.yaml
awk 'BEGIN {
    print "round,bucket,initiator,start_s,end_s,active,stale,null,bytes,messages"
    for (t = 0; t < 4096; t++)
        printf "%d,0,0,%.9g,%.9g,256,0,0,1048576,3072\n", t, t / 100 + 1e-3, t / 100 + 2e-3
}' > million/rounds.csv
awk 'BEGIN {
    print "rank,step,bucket,compute_s,arrive_s,return_s,round,fresh,taken_round,staleness,active,bytes_sent,messages_sent,loss,lag"
    for (i = 0; i < 256; i++)
        for (t = 0; t < 4096; t++)
            printf "%d,%d,0,0.001,%.9g,%.9g,%d,1,%d,0,256,4096,12,,0\n", i, t, t / 100 + 1e-3, t / 100 + 2e-3, t, t
}' > million/steps.csv
cat > million/summary.csv << EOF
name,run_id,seed,ranks,kind,schedule,bytes,steps,latency_mean_s,latency_p50_s,latency_p99_s,active_mean,active_sd,staleness_mean,staleness_max,lost,left_over,skipped,compute_dropped,throughput_steps_per_s,throughput_fastest,throughput_slowest,idle_fraction,bytes_sent,messages,sim_time_s
million,id,1,256,solo,ring,4096,4096,0.001,0.001,0.001,256,0,0,0,0,0,0,,100.01953506544247,100.01953506544247,100.01953506544247,0.10001953506544247,4294967296,12582912,40.952
EOF
(ulimit -v 100000 && exec "$pcollsim" report million --format csv) > out || fail "a report on a million rows"
says out ',latency_mean_s,0.001,'
rm -r million
exit $failed
