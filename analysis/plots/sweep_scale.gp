# Latency against the number of ranks, a line for each kind.
#   gnuplot -c analysis/plots/sweep_scale.gp DIR/results.csv OUT
# reads the results of workloads/sweeps/scale.yaml and makes OUT.png and OUT.svg.
if (ARGC == 2) {
    csv = ARG1
    out = ARG2
}
script = "sweep_scale.gp"
folder = ARG0[1:strlen(ARG0) - strlen(script)]
load folder . "sweep_common.gp"
title = "Mean call latency against the number of ranks"
x_name = "ranks"; xlabel = "number of ranks"
y_name = "latency_mean_s"; ylabel = "call latency (ms)"; factor = 1e3
load folder . "sweep_lines.gp"
