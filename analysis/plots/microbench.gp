# The simulated and the published latency of the eager-SGD micro-benchmark against size.
#   gnuplot -c analysis/plots/microbench.gp CSV OUT
# makes OUT.png and OUT.svg. CSV is the results.csv of workloads/paper/microbench.yaml, or a table
# with the columns kind, bytes, latency_s, published_latency_s and published_error_s.
if (ARGC == 2) {
    csv = ARG1
    out = ARG2
}
if (!exists("csv") || !exists("out")) {
    print "usage: gnuplot -c microbench.gp CSV OUT"
    exit status 2
}

folder = ARG0[1:strlen(ARG0) - strlen("microbench.gp")]
load folder . "columns.gp"
if (!has_column("published_latency_s")) {
    paper = folder . "../../workloads/paper/microbench.gp"
    call paper csv out
    exit
}

load folder . "style.gp"

ms(kind, field) = stringcolumn("kind") eq kind ? 1e3 * column(field) : NaN
ours(kind) = ms(kind, "latency_s")
published(kind) = ms(kind, "published_latency_s")
error_bar(kind) = ms(kind, "published_error_s")
paper = csv
size_column = "bytes"
load folder . "microbench_common.gp"
