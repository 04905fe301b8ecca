# Participation when the first or the last of m drawn ranks starts the round, with the closed forms
# (P + 1) / (m + 1) and m (P + 1) / (m + 1).
#   gnuplot -c analysis/plots/sweep_quorum.gp DIR/results.csv OUT
# reads the results of workloads/sweeps/quorum.yaml and makes OUT.png and OUT.svg.
if (ARGC == 2) {
    csv = ARG1
    out = ARG2
}
script = "sweep_quorum.gp"
folder = ARG0[1:strlen(ARG0) - strlen(script)]
load folder . "sweep_common.gp"
title = "Mean number of ranks on time"
x_name = has_column("collective.drawn") ? "collective.drawn" : "collective.candidates"
xlabel = "ranks drawn per round, m"
y_name = "active_mean"; ylabel = "on time per round (ranks)"
stats csv using (column("ranks")) name "P" nooutput
extra = ", (P_max + 1) / (x + 1) with lines linecolor rgb '#808080' dashtype 3 title 'closed form'" \
    . ", x * (P_max + 1) / (x + 1) with lines linecolor rgb '#808080' dashtype 3 notitle"
load folder . "sweep_lines.gp"
