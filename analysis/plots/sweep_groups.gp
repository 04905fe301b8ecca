# Bars of the means over seeds, in a cluster for each scenario name of a results.csv.
# A sweep_NAME.gp loads it after setting title, y_name, ylabel, and `factor` for the values.
x_name = "name"
load folder . "series.gp"

stats csv using (seen(strcol("name"))) nooutput
width = 0.8 / series
cluster(name) = 1 + words(words_seen[1:strstrt(words_seen, " " . name . " ")])
x_of(i) = cluster(strcol("name")) + (i - (series + 1) / 2.0) * width

set title wrapped(title)
set xlabel "scenario"
set ylabel ylabel
set xrange [0.4:words(words_seen) + 0.6]
set yrange [0:*]
do for [name in words_seen] { extra_height = 8 * strlen(name) > extra_height ? 8 * strlen(name) : extra_height }
set xtics rotate by (extra_height > 130 ? 90 : 45) right ()
set for [i = 1:words(words_seen)] xtics add (word(words_seen, i) i)
set boxwidth 0.88 * width absolute
do for [format in formats] {
    eval start(format)
    plot for [i = 1:series] csv using (x_of(i)):(y_of(i)) smooth unique \
             with boxes linestyle i dashtype 1 linewidth 1 fillstyle pattern pattern_of(i) \
             title series_label[i]
    set output
}
