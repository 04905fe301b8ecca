# Latency against size, a line for each kind and setting, both axes logarithmic.
#   gnuplot -e "csv='report.csv'; out='latency'" analysis/plots/latency.gp
# reads what `pcollsim report DIR... --format csv` writes, or the results.csv of a sweep, and
# makes latency.png and latency.svg.
# Lines go through the mean over runs (seeds); marks are runs, with their intervals.
# Settings with -e: metric='latency_p99_s' for another row of the CSV, title='...', formats='svg'.
if (ARGC == 2) {
    csv = ARG1
    out = ARG2
}
if (!exists("csv") || !exists("out")) {
    print "usage: gnuplot -e \"csv='report.csv'; out='latency'\" latency.gp"
    exit status 2
}
folder = ARG0[1:strlen(ARG0) - strlen("latency.gp")]
load folder . "style.gp"
load folder . "columns.gp"

if (!exists("metric")) metric = "latency_mean_s"

# A metric may be named with or without its unit. In a results.csv it is a column.
with_unit(name) = name[strlen(name) - 1:*] eq "_s" ? name : name . "_s"
figure = with_unit(metric)
figure = figure eq "latency_mean_s" ? "Mean call latency" : figure eq "step_time_s" ? "Step time" \
    : figure[1:8] eq "latency_" ? "Call latency (" . figure[9:strlen(figure) - 2] . ")" : metric
if (!exists("title")) title = figure . " against size"
is_tidy = has_column("metric")
value = is_tidy ? "value" : has_column(metric) ? metric : with_unit(metric)

# Rows over runs of several kinds, ranks or sizes have no place here.
is_wanted(n) = (is_tidy ? with_unit(strcol("metric")) eq with_unit(metric) : has_column(value)) \
               && strlen(strcol(value)) && strlen(strcol("kind")) && strlen(strcol("ranks")) \
               && strlen(strcol("bytes")) && !strstrt(strcol("name"), "=")
base_label(n) = strcol("kind") . ", " . strcol("ranks") . " ranks"
x_name = "bytes"
load folder . "series.gp"
if (series == 0) {
    print "latency.gp: no row of " . csv_name . " has the metric " . metric
    exit status 1
}

ms(i, field) = in_series(i) ? 1e3 * column(field) : NaN
low(i) = ms(i, is_tidy && strlen(strcol("ci_low")) ? "ci_low" : value)
high(i) = ms(i, is_tidy && strlen(strcol("ci_high")) ? "ci_high" : value)

# A single size would be an empty range.
stats csv using (is_wanted(0) ? column("bytes") : NaN) name "at" nooutput
if (at_min == at_max) set xrange [at_min / 4:at_max * 4]

set title wrapped(title)
set xlabel "gradient size"
set ylabel (strstrt(metric, "latency") ? "call latency" : "time") . " (ms)"
set logscale x 2
set logscale y 10
set xtics () nomirror out
eval size_tics(at_min, at_max)
set format y "%g"
set grid xtics
set offsets graph 0.03, graph 0.03, 0, 0
do for [format in formats] {
    eval start(format)
    plot for [i = 1:series] csv using "bytes":(ms(i, value)) smooth unique \
             with lines linestyle i notitle, \
         for [i = 1:series] csv using "bytes":(ms(i, value)):(low(i)):(high(i)) \
             with yerrorbars linestyle i dashtype 1 linewidth 1 notitle, \
         for [i = 1:series] keyentry with linespoints linestyle i title series_label[i]
    set output
}
