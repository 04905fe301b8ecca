# Draws the plot of the eager-SGD micro-benchmark. The caller loads style.gp and defines:
#   csv, ours(kind)                           the simulated table, and a row's latency in ms
#   paper, published(kind), error_bar(kind)   the same for the published figures
#   size_column                               the name of the gradient's size in both tables
low(kind) = published(kind) - error_bar(kind)
high(kind) = published(kind) + error_bar(kind)

set title "Mean call latency, 32 ranks, rank i late by i ms"
set xlabel "gradient size"
set ylabel "call latency (ms)"
set logscale x 2
set logscale y 10
set xrange [32:8388608]
set yrange [0.1:60]
set xtics ("64 B" 64, "1 KiB" 1024, "16 KiB" 16384, "256 KiB" 262144, "4 MiB" 4194304)
set ytics ("0.1" 0.1, "0.2" 0.2, "0.5" 0.5, "1" 1, "2" 2, "5" 5, "10" 10, "20" 20, "50" 50)
set mytics 1
set grid xtics
set key vertical maxrows 3 width -2
set bars 0.7

# Lines with solid markers are simulated. Hollow markers are published, with the paper's error bars.
shown = "mpi majority solo"
do for [i = 1:3] {
    kind = word(shown, i)
    set style line i linecolor rgb colour_of(kind) linewidth 1.5 pointtype mark_of(kind) pointsize 0.7
    set style line 10 + i linecolor rgb colour_of(kind) pointtype mark_of(kind) - 1 pointsize 1.5
}

do for [format in formats] {
    eval terminal(format, 460, 440)
    set output out . "." . format
    # Published first: the solid marks are to be seen inside the hollow ones.
    plot for [i = 1:3] paper using (column(size_column)):(published(word(shown, i))) \
             :(low(word(shown, i))):(high(word(shown, i))) \
             with yerrorbars linestyle 10 + i title word(shown, i) . ", published", \
         for [i = 1:3] csv using (column(size_column)):(ours(word(shown, i))) \
             with linespoints linestyle i title word(shown, i) . ", simulated"
    set output
}
