# The bytes and the messages that each rank sent.
#   gnuplot -e "csv='ranks.csv'; out='traffic'" analysis/plots/traffic.gp
# reads a file that `pcollsim report DIR --plots PLOTS` writes, with the columns rank, bytes,
# messages, and makes traffic.png and traffic.svg. Settings with -e: title='...', formats='svg'.
if (ARGC == 2) {
    csv = ARG1
    out = ARG2
}
if (!exists("csv") || !exists("out")) {
    print "usage: gnuplot -e \"csv='ranks.csv'; out='traffic'\" traffic.gp"
    exit status 2
}
load ARG0[1:strlen(ARG0) - strlen("traffic.gp")] . "style.gp"

title = run_title("traffic", "Bytes and messages sent by each rank")

stats csv using (column("bytes")) name "bytes" nooutput
stats csv using (column("messages")) name "messages" nooutput

stats csv using (column("rank")) name "rank" nooutput
set xrange [-0.5:rank_max + 0.5]
set xtics whole_tics(rank_max)
set yrange [0:*]
set offsets 0, 0, graph 0.05, 0
set style data boxes
set boxwidth rank_max < 64 ? 0.92 : 1
set style fill solid 1 noborder
do for [format in formats] {
    eval terminal(format, 460, 460)
    set output out . "." . format
    set multiplot title title noenhanced layout 2, 1 margins 0.26, 0.97, 0.15, 0.81 spacing 0, 0.1
    set key at screen 0.97, 0.87 right top
    set format y "%.1s %cB"
    set ytics round_step(bytes_max)
    set ylabel "bytes sent"
    unset xlabel
    plot csv using "rank":"bytes" linecolor rgb sky notitle, \
         bytes_mean with lines linecolor rgb black linewidth 1.5 dashtype 2 title "mean"
    set ytics round_step(messages_max)
    set format y "%g"
    set ylabel "messages"
    set xlabel "rank"
    plot csv using "rank":"messages" linecolor rgb sky notitle, \
         messages_mean with lines linecolor rgb black linewidth 1.5 dashtype 2 notitle
    unset multiplot
    set output
}
