# Latency on each network, a bar for each kind.
#   gnuplot -c analysis/plots/sweep_network.gp DIR/results.csv OUT
# reads the results of workloads/sweeps/network.yaml and makes OUT.png and OUT.svg.
if (ARGC == 2) {
    csv = ARG1
    out = ARG2
}
script = "sweep_network.gp"
folder = ARG0[1:strlen(ARG0) - strlen(script)]
load folder . "sweep_common.gp"
title = "Mean call latency on each network"
y_name = "latency_mean_s"; ylabel = "call latency (ms)"; factor = 1e3
load folder . "sweep_groups.gp"
