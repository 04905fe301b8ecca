# Training loss against simulated time, a line for each run.
#   gnuplot -e "csv='A/training.csv B/training.csv'; out='loss'" analysis/plots/loss.gp
# reads training.csv of result folders, whose names hold no blanks, and makes loss.png and loss.svg.
# It also reads the loss.csv of `report --plots`, which names each run in its first column.
# Settings with -e: title='...', formats='svg'.
if (ARGC == 2) {
    csv = ARG1
    out = ARG2
}
if (!exists("csv") || !exists("out")) {
    print "usage: gnuplot -e \"csv='A/training.csv B/training.csv'; out='loss'\" loss.gp"
    exit status 2
}
load ARG0[1:strlen(ARG0) - strlen("loss.gp")] . "style.gp"

if (!exists("title")) title = "Training loss against simulated time"

# Only training.csv starts its rows with a number, the step.
stats word(csv, 1) using (cell = strcol(1), 0) every ::0::0 nooutput
has_series = strstrt(cell, ":") || !strstrt("0123456789", cell[1:1])
if (has_series) { stats csv using (seen(strcol("series"))) nooutput }
names = has_series ? words_seen : csv
file(i) = has_series ? csv : word(csv, i)
loss(i) = !has_series || strcol(1) eq word(names, i) ? column("loss") : NaN

set title wrapped(title)
set xlabel "simulated time (s)"
set ylabel "loss, mean over ranks"
set grid xtics
# Losses that fall by orders of magnitude are told apart at the end, too.
stats word(csv, 1) using (column("loss")) name "losses" nooutput
end_s = 0
do for [name in csv] { stats name using (end_s = column("time_s") > end_s ? column("time_s") : end_s) nooutput }
set xtics round_step(end_s)
set xrange [0:*]
if (losses_min > 0 && losses_max > 100 * losses_min) set logscale y

# A run has the style of the kind that its name mentions.
series = words(names)
array series_kind[series]
longest = 0
do for [i = 1:series] {
    series_kind[i] = word(names, i)
    found = 0
    do for [kind in kinds] {
        if (strstrt(word(names, i), kind) && strlen(kind) > found) {
            series_kind[i] = kind
            found = strlen(kind)
        }
    }
    longest = strlen(word(names, i)) > longest ? strlen(word(names, i)) : longest
}
eval set_series_styles
do for [format in formats] {
    eval start_with_key(format, series, longest)
    plot for [i = 1:series] file(i) using "time_s":(loss(i)) with linespoints linestyle i \
             pointnumber 8 title word(names, i)
    set output
}
