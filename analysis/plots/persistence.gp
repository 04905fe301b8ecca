# The speedup against the length of a slow stretch, for workloads/studies/persistence.yaml.
#   gnuplot -c analysis/plots/persistence.gp CSV OUT
# This reads the output of `pcollsim report --format wide`, and writes OUT.png and OUT.svg.
# For a PDF, put -e "formats='pdf'" before -c.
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
    print csv_name . ":1: expected the wide CSV of a report that varies only the kind and " \
        . "workload.compute.correlation; for other sweeps, use report --plots"
    exit status 2
}

# The header is no number, so it stays in front.
csv = csv . " | LC_ALL=C sort -s -t, -k2,2g"

# The figure names the caveats, because some of them void a speedup.
stats csv using (sum [i = 1:words(strcol("caveats"))] seen(word(strcol("caveats"), i))) nooutput
if (words(words_seen)) { set title wrapped("Caveats in the report:" . words_seen) }
words_seen = " "

baseline = ""
is_baseline(n) = strcol("speedup_goodput") eq "1" && strcol("speedup_goodput_low") eq "" \
    && (baseline eq "" || baseline eq strcol("kind"))
stats csv using (is_baseline(0) ? (baseline = strcol("kind"), 0) : seen(strcol("kind"))) nooutput
if (baseline eq "") {
    print csv_name . ": no row is a baseline; expected the kind sync, or report --baseline"
    exit status 2
}
stretch(kind) = strcol("kind") eq kind ? 1.0 / (1 - column("workload.compute.correlation")) : NaN
# A single seed has no interval.
bound(side) = column("speedup_goodput" . (column("runs") > 1 ? side : ""))

stats csv using (stretch(baseline)) name "length" nooutput
set logscale x
set xrange [0.8:1.25 * (length_max > 10 ? length_max : 10)]
set xlabel "length of a slow stretch, 1/(1 − c) (steps)"
set ylabel "speedup over " . baseline . " (×)"
do for [format in formats] {
    eval start_with_key(format, words(words_seen), 8)
    plot for [kind in words_seen] csv using (stretch(kind)):"speedup_goodput" with linespoints \
             linecolor rgb colour_of(kind) linewidth 1.5 pointtype mark_of(kind) pointsize 0.8 \
             title kind, \
         for [kind in words_seen] csv \
             using (stretch(kind)):"speedup_goodput":(bound("_low")):(bound("_high")) \
             with yerrorbars linecolor rgb colour_of(kind) pointtype -1 notitle, \
         1 with lines linecolor rgb "#808080" dashtype 3 notitle
    set output
}
