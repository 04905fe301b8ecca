# Speed-up over the baseline, with intervals.
#   gnuplot -e "csv='report.csv'; out='speedup'" analysis/plots/speedup.gp
# reads what `pcollsim report DIR... --baseline KIND --format csv` prints, and makes speedup.png and
# speedup.svg: against the number of ranks, a line for each kind. Settings with -e: axis='bytes';
# metric='speedup_throughput'; label='...' of the axis; title='...'; formats='svg'.
if (ARGC == 2) {
    csv = ARG1
    out = ARG2
}
if (!exists("csv") || !exists("out")) {
    print "usage: gnuplot -e \"csv='report.csv'; out='speedup'\" speedup.gp"
    exit status 2
}
folder = ARG0[1:strlen(ARG0) - strlen("speedup.gp")]
load folder . "style.gp"
load folder . "columns.gp"

if (!exists("metric")) metric = "speedup_latency"
subject = metric eq "speedup_latency" ? "call latency" \
    : metric eq "speedup_time_to_target" ? "time to target" : metric[strlen("speedup_") + 1:*]
if (!exists("title")) title = "Speedup of " . subject . " over the baseline"
if (!exists("axis")) axis = "ranks"

is_wanted(n) = strcol("metric") eq metric && strlen(strcol("value")) > 0
base_label(n) = strlen(strcol("kind")) ? strcol("kind") : "mixed"
x_name = axis
load folder . "series.gp"
if (series == 0) {
    print "speedup.gp: no row of " . csv_name . " has the metric " . metric
    exit status 1
}
of(i, field) = in_series(i) ? column(field) : NaN
low(i) = strlen(strcol("ci_low")) ? of(i, "ci_low") : of(i, "value")
high(i) = strlen(strcol("ci_high")) ? of(i, "ci_high") : of(i, "value")

set title wrapped(title)
if (!exists("label")) label = axis eq "bytes" ? "gradient size" : axis eq "ranks" ? "number of ranks" : axis
stats csv using (is_wanted(0) && strlen(strcol(axis)) ? column(axis) : NaN) name "at" nooutput
set xlabel label noenhanced
set ylabel "speedup of " . subject . " (×)"
if (at_min > 0) set logscale x 2
if (axis eq "bytes") {
    set xtics () nomirror out
    eval size_tics(at_min, at_max)
}
set yrange [0:*]
set grid xtics
set offsets graph 0.03, graph 0.03, graph 0.05, 0
do for [format in formats] {
    eval start(format)
    plot 1 with lines linecolor rgb "#808080" linewidth 1 dashtype 3 notitle, \
         for [i = 1:series] csv using (column(axis)):(of(i, "value")) smooth unique \
             with lines linestyle i notitle, \
         for [i = 1:series] csv using (column(axis)):(of(i, "value")):(low(i)):(high(i)) \
             with yerrorbars linestyle i dashtype 1 linewidth 1 notitle, \
         for [i = 1:series] keyentry with linespoints linestyle i title series_label[i]
    set output
}
