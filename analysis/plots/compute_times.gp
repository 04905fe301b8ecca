# The compute time of each rank in each step, as a colour.
#   gnuplot -e "csv='RUN/steps.csv'; out='times'" analysis/plots/compute_times.gp
# reads the steps.csv of a run with one bucket, and makes times.png and times.svg. Settings with -e:
# formats='png'.
if (ARGC == 2) {
    csv = ARG1
    out = ARG2
}
if (!exists("csv") || !exists("out")) {
    print "usage: gnuplot -e \"csv='RUN/steps.csv'; out='times'\" compute_times.gp"
    exit status 2
}
load ARG0[1:strlen(ARG0) - strlen("compute_times.gp")] . "style.gp"

stats csv using "step":"rank" name "cell" nooutput
stats csv using "bucket":(1000 * column("compute_s")) name "call" nooutput
if (call_max_x > 0) {
    print "compute_times.gp: " . csv . " has several buckets in a step; expected one"
    exit status 1
}

set title "Compute time of each rank and step"
set xlabel "step" offset 0, 0.4
set ylabel "rank"
set cblabel "compute time (ms)"
set xrange [cell_min_x - 0.5:cell_max_x + 0.5]
set yrange [cell_max_y + 0.5:-0.5]
set cbtics round_step(call_max_y - call_min_y)
set xtics whole_tics(cell_max_x - cell_min_x)
set ytics ceil((cell_max_y + 1) / 4.0)
set cbrange [call_min_y:call_max_y > call_min_y ? call_max_y : call_min_y + 1]
unset grid
set border 15
# Light to dark, for print without colours. The first colours are close together, so that a short
# delay still shows beside a long one.
set palette defined (0 "#ffffff", 0.15 sky, 0.5 blue, 1 black) maxcolors 64
do for [format in formats] {
    eval terminal(format, 460, 260)
    set output out . "." . format
    plot csv using "step":"rank":(1000 * column("compute_s")) with image notitle
    set output
}
