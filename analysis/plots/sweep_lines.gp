# Lines through the means over seeds, against a numeric column of a results.csv; marks are runs.
# A sweep_NAME.gp loads it after setting title, x_name, xlabel, y_name and ylabel. It may also set
# `factor`, which multiplies the values, and `extra`, a list of further plot elements.
load folder . "series.gp"

set title title
set xlabel xlabel
set ylabel ylabel
set logscale x 2
if (x_name eq "bytes") {
    set xtics () nomirror out
    set for [k = 0:40:2] xtics add (size(k) 2 ** k)
}
set grid xtics
set offsets graph 0.03, graph 0.03, 0, 0
do for [format in formats] {
    eval start(format)
    eval "plot for [i = 1:series] csv using (column(x_name)):(y_of(i)) smooth unique " \
        . "with lines linestyle i notitle, " \
        . "for [i = 1:series] csv using (column(x_name)):(y_of(i)) " \
        . "with points linestyle i title series_label[i]" . extra
    set output
}
