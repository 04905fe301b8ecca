# Latency of the micro-benchmark against size, ours and published.
#   pcollsim sweep workloads/paper/microbench.yaml -o microbench
#   gnuplot -c workloads/paper/microbench.gp microbench/results.csv OUT
# makes OUT.png and OUT.svg.
if (ARGC != 2) {
    print "usage: gnuplot -c microbench.gp CSV OUT"
    exit status 2
}
csv = ARG1
paper = ARG0[1:strlen(ARG0) - strlen("gp")] . "csv"
out = ARG2

plots = ARG0[1:strlen(ARG0) - strlen("microbench.gp")] . "../../analysis/plots/"
load plots . "style.gp"

# Rows over all sizes have no size, and so no place here.
ms(kind, field) = stringcolumn("kind") eq kind && stringcolumn("figure") eq "latency ms" \
                  ? column(field) : NaN
ours(kind) = stringcolumn("kind") eq kind ? 1000 * column("latency_mean_s") : NaN
published(kind) = ms(kind, "published")
error_bar(kind) = ms(kind, "error")
size_column = "collective.bytes"
load plots . "microbench_common.gp"
