#!/bin/sh
# Usage: demo.sh DIRECTORY
# Runs the README's two scenarios under smpirun, its sweep, and then two further examples. pcollsim
# must be in the PATH. Without SimGrid the built-in machine runs the scenarios; without gnuplot there
# are no plots.
set -eu
mkdir -p "${1:?usage: demo.sh DIRECTORY}"
cd "$1"
data=$(pcollsim --data)

has() {
    command -v "$1" > /dev/null
}

# into FILE COMMAND...: stores the command's output, and shows its messages only if it fails.
into() {
    file=$1
    shift
    "$@" > "$file" 2>> messages.txt || {
        cat messages.txt >&2
        exit 1
    }
}

# run_scenario KIND NETWORK. Only `pcollsim run` can replace the result of an earlier demo.
run_scenario() {
    if [ $machine = smpi ] && [ ! -e "$1" ]; then
        into /dev/null smpirun -np 32 -no-privatize -platform "$2.xml" -hostfile "$2.hosts" \
            --log=root.thres:warning "$(pcollsim --rank-program)" "$1-$2.yaml" -o "$1"
    else
        into /dev/null pcollsim run "$1-$2.yaml" --machine $machine -o "$1" --force
    fi
    awk -F, -v file="$1-$2.yaml" '
        NR == 1 { for (i = 1; i <= NF; i++) column[$i] = i; next }
        { printf "  %-24s%.1f steps per second, mean staleness %.2f steps\n", file,
              $column["throughput_job"], $column["staleness_mean"] }
    ' "$1/summary.csv"
}

run_scenarios() {
    cat << END
An allreduce can start when all ranks have arrived (sync), when a randomly drawn
one has (majority), or when the first has (solo). Late gradients join a later one.
Running 32 ranks on an Aries dragonfly and on a fat tree, $how:
END
    # Each simulation needs one core, so both run at once.
    run_scenario solo aries &
    second=$(run_scenario majority fat-tree)
    wait $!
    echo "$second"
}

run_sweep() {
    echo
    echo "A sweep compares them with pipe-sgd, which overlaps a sum with the next step."
    into /dev/null pcollsim sweep networks.yaml --keep-runs --redo-stale -o networks
    pcollsim report networks
    into /dev/null pcollsim report networks --format html -o networks.html
    printf '\nThe files are in %s:\n' "$PWD"
    echo "  networks/        the sweep, with its results.csv; networks.html shows it as a page"
    if has gnuplot; then
        into /dev/null pcollsim report networks --plots networks-plots
        echo "  networks-plots/  its plots; tradeoff.png shows speedup against staleness"
    fi
}

repeat_published_benchmark() {
    into microbench.txt pcollsim validate microbench -o . --force
    into /dev/null pcollsim sweep "$data/workloads/paper/microbench.yaml" --redo-stale -o microbench
    if has gnuplot; then
        into /dev/null gnuplot -c "$data/workloads/paper/microbench.gp" microbench/results.csv \
            microbench/latency
        # Majority runs more steps than its baseline, so plots.txt says that it has no speedup.
        pcollsim report microbench --plots plots 2> plots.txt || { cat plots.txt >&2 && exit 1; }
    fi
    met=$(sed -n 's/^- prediction: \([0-9]* of [0-9]*\).*/\1/p' microbench.txt)
    echo "  microbench.txt   a published benchmark: $met predictions are within 10 %"
}

if has smpirun && pcollsim --rank-program > /dev/null 2>&1; then
    machine=smpi how="under smpirun"
else
    machine=built-in how="without SimGrid"
fi
: > messages.txt
cp -f "$data"/examples/smpirun/*.* .
cp -f solo-aries.yaml job.yaml
run_scenarios
run_sweep
if [ $machine = smpi ]; then repeat_published_benchmark; fi
into compare.txt pcollsim compare "$data/workloads/data/stragglers/replicas.csv"
echo "  compare.html     what a production job could gain without its sharded optimizer"
