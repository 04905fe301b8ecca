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

load ARG0[1:strlen(ARG0) - strlen("microbench.gp")] . "../../analysis/plots/style.gp"

# Rows over all sizes have no size, and so no place here.
ms(kind, field) = stringcolumn("kind") eq kind && stringcolumn("figure") eq "latency ms" \
                  ? column(field) : NaN
ours(kind) = stringcolumn("kind") eq kind ? 1000 * column("latency_mean_s") : NaN
low(kind) = ms(kind, "published") - ms(kind, "error")
high(kind) = ms(kind, "published") + ms(kind, "error")

set title "Mean call latency, 32 ranks, rank i late by i ms"
set xlabel "gradient size"
set ylabel "call latency (ms)"
set logscale x 2
set logscale y 10
set xrange [32:8388608]
set yrange [0.1:60]
set xtics ("64 B" 64, "1 KiB" 1024, "16 KiB" 16384, "256 KiB" 262144, "4 MiB" 4194304)
set ytics ("0.1" 0.1, "0.2" 0.2, "0.5" 0.5, "1" 1, "2" 2, "5" 5, "10" 10, "20" 20, "50" 50)
set mytics 1
set grid xtics
set key vertical maxrows 3 width -2
set bars 0.7

# Lines with solid markers are simulated. Hollow markers are published, with the paper's error bars.
shown = "mpi majority solo"
do for [i = 1:3] {
    kind = word(shown, i)
    set style line i linecolor rgb colour_of(kind) linewidth 1.5 pointtype mark_of(kind) pointsize 0.7
    set style line 10 + i linecolor rgb colour_of(kind) pointtype mark_of(kind) - 1 pointsize 1.5
}

do for [format in formats] {
    eval terminal(format, 460, 440)
    set output out . "." . format
    # Published first: the solid marks are to be seen inside the hollow ones.
    plot for [i = 1:3] paper using "collective.bytes":(ms(word(shown, i), "published")) \
             :(low(word(shown, i))):(high(word(shown, i))) \
             with yerrorbars linestyle 10 + i title word(shown, i) . ", published", \
         for [i = 1:3] csv using "collective.bytes":(ours(word(shown, i))) \
             with linespoints linestyle i title word(shown, i) . ", simulated"
    set output
}
