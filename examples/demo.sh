#!/bin/sh
# Usage: demo.sh DIRECTORY
# Shows both uses of pcollsim, which must be in the PATH: research on collectives, and advice for a
# training job. Parts that need SimGrid or gnuplot are skipped where those are missing.
set -eu
mkdir -p "${1:?usage: demo.sh DIRECTORY}"
cd "$1"
data=$(pcollsim --data)

heading() {
    printf '\n== %s\n\n' "$*"
}

run_under_smpirun() {
    heading "Solo against majority allreduce under smpirun: 32 ranks on Cray Aries"
    pcollsim platform aries --ranks 32 -o aries.xml --hostfile aries.hosts
    for kind in solo majority; do
        [ ! -d $kind ] || continue # An earlier demo has left this result.
        smpirun -np 32 -no-privatize -platform aries.xml -hostfile aries.hosts \
            --log=root.thres:warning "$(pcollsim --rank-program)" microbench \
            --set collective.kind=$kind -o $kind
    done
    pcollsim report solo majority --baseline majority
}

repeat_published_benchmark() {
    heading "The same micro-benchmark beside its published figures"
    pcollsim validate microbench -o . --force > microbench.txt
    head -n 2 microbench.txt
    echo "All figures: $PWD/microbench.txt"
    pcollsim sweep "$data/workloads/paper/microbench.yaml" -q --redo-stale -o microbench
    if command -v gnuplot > /dev/null; then
        gnuplot -c "$data/workloads/paper/microbench.gp" microbench/results.csv microbench/latency
        pcollsim report microbench --plots plots > /dev/null
        echo "Plots of the sweep over message sizes: $PWD/plots"
    fi
}

if command -v smpirun > /dev/null && pcollsim --rank-program > /dev/null 2>&1; then
    run_under_smpirun
    repeat_published_benchmark
else
    heading "Skipping the runs under smpirun, because SimGrid is missing"
fi

heading "What a production job of 32 replicas (128 GPUs) would gain by not waiting for stragglers"
pcollsim compare "$data/workloads/data/stragglers/replicas.csv"
printf '\nThat job shards its optimizer, which it would have to give up to stop waiting.\n'
echo "The answer as a page: $PWD/compare.html"
