# Lines through the means over seeds, against a numeric column of a results.csv; marks are runs.
# A sweep_NAME.gp loads it after setting title, x_name, xlabel, y_name and ylabel. It may also set
# `factor`, which multiplies the values, and `extra`, a list of further plot elements.
if (extra ne "") { has_further_entry = 1 }
load folder . "series.gp"

set title wrapped(title)
set xlabel xlabel
set ylabel ylabel
if (x_name eq "bytes") {
    set xtics () nomirror out
    stats csv using (column(x_name)) name "at" nooutput
    eval size_tics(at_min, at_max)
}
set logscale x 2
set grid xtics
set offsets graph 0.03, graph 0.03, 0, 0
do for [format in formats] {
    eval start(format)
    eval "plot for [i = 1:series] csv using (column(x_name)):(y_of(i)) smooth unique " \
        . "with lines linestyle i notitle, " \
        . "for [i = 1:series] csv using (column(x_name)):(y_of(i)) " \
        . "with points linestyle i notitle, " \
        . "for [i = 1:series] keyentry with linespoints linestyle i title series_label[i]" . extra
    set output
}
