# Speed-up and staleness from solo to sync, for each workload and number of ranks.
#   gnuplot -c analysis/plots/knee.gp knee.csv knee
# reads what workloads/studies/knee.sh writes and makes knee.png and knee.svg. formats='svg' with -e.
if (ARGC == 2) {
    csv = ARG1
    out = ARG2
}
if (!exists("csv") || !exists("out")) {
    print "usage: gnuplot -c knee.gp CSV OUT"
    exit status 2
}
load ARG0[1:strlen(ARG0) - strlen("knee.gp")] . "style.gp"

stats csv using (seen(strcol("workload"))) nooutput
workloads = words_seen
words_seen = " "
stats csv using (seen(strcol("ranks"))) nooutput
sizes = words_seen
if (words(workloads) == 0) {
    print "knee.gp: " . csv . " has no rows"
    exit status 1
}
of(w, p, field) = strcol("workload") eq w && strcol("ranks") eq p ? column(field) : NaN

# solo to sync; between them how many drawn ranks can start a round, the first of them or the last
set xtics ("solo" 0, "16" 1, "8" 2, "4" 3, "2" 4, "1" 5, "2" 6, "4" 7, "8" 8, "16" 9, "sync" 10) nomirror out
set xtics rotate by 90 right
set xrange [-0.5:10.5]
set grid xtics
stats csv using (column("speedup")) name "fast" nooutput
stats csv using (column("staleness_mean")) name "stale" nooutput
do for [format in formats] {
    eval terminal(format, 920, 600)
    set output out . "." . format
    set multiplot layout 2, words(workloads) columnsfirst \
        title "Speedup and mean staleness from solo to sync" \
        margins 0.1, 0.99, 0.16, 0.84 spacing 0.05, 0.11
    do for [i = 1:words(workloads)] {
        w = word(workloads, i)
        set title w noenhanced
        unset xlabel
        unset key
        if (i == 1) {
            set key at screen 0.5, 0.955 center top vertical maxrows 1 noenhanced samplen 3
            set ylabel "speedup over sync (×)"
        } else {
            unset ylabel
        }
        set yrange [0.95:1.05 * fast_max]
        plot 1 with lines linecolor rgb "#808080" linewidth 1 dashtype 3 notitle, \
             for [k = 1:words(sizes)] csv using (column("position")):(of(w, word(sizes, k), "speedup")) \
                 with linespoints linestyle k title word(sizes, k) . " ranks"
        unset key
        unset title
        if (i == 1) { set ylabel "mean staleness (steps)" }
        set yrange [0:1.05 * stale_max]
        set xlabel "first of m | last of m"
        plot for [k = 1:words(sizes)] csv using (column("position")):(of(w, word(sizes, k), "staleness_mean")) \
                 with linespoints linestyle k notitle
    }
    unset multiplot
    set output
}
