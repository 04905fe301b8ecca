# The speedup against the length of a slow stretch, for workloads/studies/persistence.yaml.
#   gnuplot -c analysis/plots/persistence.gp CSV OUT
# This reads the output of `pcollsim report --format wide`, and writes OUT.png and OUT.svg.
if (ARGC != 2) {
    print "usage: gnuplot -c persistence.gp CSV OUT"
    exit status 2
}
csv = ARG1
out = ARG2
directory = ARG0[1:strlen(ARG0) - strlen("persistence.gp")]
load directory . "style.gp"
load directory . "columns.gp"
if (strstrt(columns, " kind workload.compute.correlation runs ") != 1) {
    print csv_name . ":1: expected the output of pcollsim report --format wide for a sweep " \
        . "that varies only the kind and workload.compute.correlation"
    exit status 2
}

stats csv using (strcol("kind") eq "sync" ? 0 : seen(strcol("kind"))) nooutput
stretch(kind) = strcol("kind") eq kind ? 1.0 / (1 - column("workload.compute.correlation")) : NaN

set logscale x
set xlabel "length of a slow stretch, 1/(1 − c) (steps)"
set ylabel "speedup over sync (×)"
set key inside top right vertical
set offsets graph 0.03, graph 0.03, 0, 0
set autoscale xfix
do for [format in formats] {
    eval start(format)
    plot for [kind in words_seen] csv using (stretch(kind)):"speedup_goodput" with linespoints \
             linecolor rgb colour_of(kind) linewidth 1.5 pointtype mark_of(kind) pointsize 0.8 \
             title kind, \
         for [kind in words_seen] csv \
             using (stretch(kind)):"speedup_goodput":"speedup_goodput_low":"speedup_goodput_high" \
             with yerrorbars linecolor rgb colour_of(kind) pointtype -1 notitle, \
         1 with lines linecolor rgb "#808080" dashtype 3 notitle
    set output
}
