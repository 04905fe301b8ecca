# The mean and the maximum staleness of each rank's gradients.
#   gnuplot -e "csv='ranks.csv'; out='staleness-ranks'" analysis/plots/staleness-ranks.gp
# reads a file that `pcollsim report DIR --plots PLOTS` writes, with the columns rank,
# staleness_mean and staleness_max. Settings with -e: title='...', formats='svg', unit='updates'.
if (!exists("csv") || !exists("out")) {
    print "usage: gnuplot -e \"csv='ranks.csv'; out='staleness-ranks'\" staleness-ranks.gp"
    exit status 2
}
load ARG0[1:strlen(ARG0) - strlen("staleness-ranks.gp")] . "style.gp"

# A rank has no staleness if no round took any of its gradients. That must not read as zero.
# The maximum is the last field, which gnuplot 5.4 can take from an earlier row if it is empty.
has_staleness(n) = strlen(strcol("staleness_mean")) > 0
staleness(name) = has_staleness(0) ? column(name) : NaN
stats csv using (column("rank")):(has_staleness(0)) name "rank" nooutput
stats csv using (staleness("staleness_max")) name "stale" nooutput
top = stale_max < 1 ? 1 : stale_max
lacks_some = rank_min_y == 0

set title run_title("staleness-ranks", "Staleness of each rank")
set xlabel "rank"
set ylabel "staleness (" . (exists("unit") ? unit : "steps") . ")"
set xrange [-0.5:rank_max_x + 0.5]
set xtics whole_tics(1.5 * rank_max_x)
set yrange [0:1.08 * top]
set ytics whole_tics(top)
set boxwidth rank_max_x < 64 ? 0.85 : 1
set style fill solid 1 noborder
do for [format in formats] {
    eval start_with_key(format, 2 + lacks_some, 11)
    set key width 0
    plot csv using "rank":(staleness("staleness_max")) with boxes linecolor rgb "#b5d9ef" title "maximum", \
         csv using "rank":(staleness("staleness_mean")) with boxes linecolor rgb blue title "mean", \
         csv using "rank":(has_staleness(0) ? -top : 0.05 * top) with points pointtype 2 \
             linecolor rgb black title (lacks_some ? "none taken" : "")
    set output
}
