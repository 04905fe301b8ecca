# What the plots have in common; loaded by them, makes no plot alone.
#
# Colours: Okabe and Ito, without their yellow, which is lost on white paper. Series differ in
# marker, dash or hatching too, for print without colours. Names from files are never markup
# (noenhanced). Sizes are in SVG pixels: 460 are one column of a paper, 8.5 cm, with 7-point text.
# formats: which files are made, "png svg" unless the caller has set it.
if (!exists("formats")) { formats = "png svg" }

set datafile separator ","
set datafile columnheaders
set datafile missing NaN # a row of another series does not break a line
set encoding utf8

black = "#000000"; blue = "#0072B2"; vermillion = "#D55E00"; green = "#009E73"
orange = "#E69F00"; sky = "#56B4E9"; purple = "#CC79A7"
array colours[7] = [0x000000, 0x0072B2, 0xD55E00, 0x009E73, 0xE69F00, 0xCC79A7, 0x56B4E9]
array marks[14] = [5, 7, 9, 11, 13, 15, 4, 6, 8, 10, 12, 14, 1, 3]
do for [i = 1:|colours|] {
    set style line i linecolor rgb colours[i] linewidth 1.5 dashtype i pointtype marks[i] pointsize 0.8
}

set pointintervalbox 0.001 # error bars do not erase the marks below them
set border 3 linecolor rgb "#404040"
set tics nomirror out
set grid ytics linecolor rgb "#d8d8d8" linewidth 1
set key outside top center horizontal Left reverse noenhanced samplen 3 spacing 1.1
set title noenhanced offset 0, -0.4
set xlabel offset 0, 0.3
set style fill solid 1 border

# The command that selects a format (png, svg or pdf) for a size in SVG pixels, for eval.
terminal(format, width, height) = "set terminal " . (format eq "png" \
    ? sprintf("pngcairo size %d,%d font 'DejaVu Sans,10.5' fontscale 2 linewidth 2 pointscale 3 dashlength 2", \
              2 * width, 2 * height) \
    : format eq "pdf" \
    ? sprintf("pdfcairo size %fin,%fin font 'DejaVu Sans,11' linewidth 0.8 pointscale 1", \
              width / 138., height / 138.) \
    : sprintf("svg size %d,%d font 'DejaVu Sans,14'", width, height)) \
    . " background rgb 'white' noenhanced"

# The command that starts a file of a format, for eval.
start(format) = terminal(format, 460, 360) . "; set output out . '." . format . "'"

# The same with room above the plot for a legend of n labels that are at most so long.
# A script may ask for more height with `extra_height`.
extra_height = 0
key_columns(longest) = longest > 20 ? 1 : longest > 10 ? 2 : 3
start_with_key(format, n, longest) = terminal(format, longest > 37 ? 164 + 8 * longest : 460, \
    340 + extra_height + 20 * ceil(1.0 * n / key_columns(longest))) . "; set output out . '." . format . "'; " \
    . sprintf("set key horizontal maxcols %d width %d", key_columns(longest), -longest / 5)

# Marks for sizes in bytes on a logarithmic axis, at powers of two: 64 B, 1 KiB, ...
size(k) = k < 10 ? sprintf("%d B", 2 ** k) : k < 20 ? sprintf("%d KiB", 2 ** (k - 10)) \
        : k < 30 ? sprintf("%d MiB", 2 ** (k - 20)) : sprintf("%d GiB", 2 ** (k - 30))
power_of_two(bytes) = bytes < 1 ? 0 : floor(log(bytes) / log(2) + 1e-9)
size_tics(low, high) = sprintf("set for [k = %d:50:%d] xtics add (size(k) 2.0 ** k)", power_of_two(low), \
                               1 + (power_of_two(high) - power_of_two(low) - 1) / 4)

# The distance of marks at whole numbers, at most eight of them from 0 to n.
whole_tics(n) = n <= 8 ? 1 : n <= 16 ? 2 : n <= 40 ? 5 : 10 * whole_tics(n / 10.0)

# A round distance for at most five marks in a span.
power(span) = 10.0 ** floor(log10(span))
round_step(span) = span <= 0 ? 1 : power(span) * (span > 5 * power(span) ? 2 : span > 2.5 * power(span) ? 1 : 0.5)

# A text in lines that fit the width of a column.
space_before(text, n) = n < 20 ? 0 : text[n:n] eq " " ? n : space_before(text, n - 1)
broken(text, at) = at ? text[1:at - 1] . "\n" . wrapped(text[at + 1:*]) \
                      : text[1:44] . "\n" . wrapped(text[45:*])
wrapped(text) = strlen(text) <= 44 ? text : broken(text, space_before(text, 45))

# The title of a run's plot. A report calls it "NAME: RUN"; the name gives way to the usual title.
run_title(name, usual) = !exists("title") ? usual : strstrt(title, name . ": ") != 1 ? wrapped(title) \
    : usual . "\n" . wrapped(title[strlen(name) + 3:*])

# The command that finds the rows first[i] to last[i] of `csv` in which a column has the number i,
# for eval. A plot of many lines would otherwise parse the whole file for each of them.
array first[1]; array last[1]
note_row(i, row) = i >= 1 && i <= |first| ? (first[i] = first[i] < 0 ? row : first[i], last[i] = row) : 0
find_rows(field, n) = sprintf("array first[%d]; array last[%d]; ", n, n) \
    . "do for [i = 1:|first|] { first[i] = -1 }; " \
    . "stats csv using (note_row(int(column('" . field . "')), int(column(0)))) nooutput"

# A list of distinct words, in order of their first appearance: stats ... using (seen(WORD)).
# Words hold no space, and are not empty.
words_seen = " "
seen(s) = strstrt(words_seen, " " . s . " ") ? 0 : (words_seen = words_seen . s . " ", 1)

# The style of a kind is a number from 0, and the same in all plots. That of a kind that is not
# listed follows from its letters. The dashes skip styles, so that the last kinds do not share their
# markers with the kinds that they are usually compared with.
kinds = " mpi sync solo majority quorum backup-workers local-sgd diloco gossip wagma " \
    . "hierarchical-sgd drop-compute dense-ovlp dense topka topkdsa gtopk gaussiank oktopk " \
    . "- - - - - - d-psgd sgp parameter-server "
styles = |colours| * |marks|
checksum(text) = int(sum [c = 1:strlen(text)] c * strstrt("abcdefghijklmnopqrstuvwxyz", text[c:c]))
style_of(kind) = strstrt(kinds, " " . kind . " ") ? words(kinds[1:strstrt(kinds, " " . kind . " ")]) \
    : words(kinds) + checksum(kind) % (styles - words(kinds))
colour_of(kind) = colours[1 + (style_of(kind) + style_of(kind) / |marks|) % |colours|]
mark_of(kind) = marks[1 + style_of(kind) % |marks|]

# Further series of one kind have other dashes, and shades of its colour.
set dashtype 2 (6, 4); set dashtype 3 (2, 3); set dashtype 4 (10, 4, 1, 4); set dashtype 5 (16, 5)
set dashtype 6 (8, 4, 1, 4, 1, 4); set dashtype 7 (3, 9)
dash_of(variant) = 1 + variant % 7
mixed(colour, grey, part) = int(sum [b = 0:2] 256 ** b * int((1 - part) * (colour / 256 ** b % 256) + part * grey))
shade(colour, variant) = variant == 0 ? colour : colour == 0 ? mixed(0, 255, 0.25 + 0.15 * (variant % 4)) \
    : mixed(colour, variant % 2 ? 0 : 210, 0.3 + 0.15 * ((variant - 1) / 2 % 3))

# The hatching of the bars of series i.
array patterns[8] = [3, 4, 1, 0, 5, 2, 6, 7]
pattern_of(i) = patterns[1 + (i - 1) % |patterns|]

# The command that defines the line styles 1 to `series` for the array series_kind, for eval.
set_series_styles = "array uses[styles]; do for [s = 1:styles] { uses[s] = 0 }; " \
    . "do for [i = 1:series] { s = 1 + style_of(series_kind[i]); " \
    . "set style line i linewidth 1.5 dashtype dash_of(uses[s]) pointsize 0.8 " \
    . "linecolor rgb shade(colour_of(series_kind[i]), uses[s]) pointtype mark_of(series_kind[i]); " \
    . "uses[s] = uses[s] + 1 }"
