# Reads the header of the file `csv`. Other scripts load this one; it makes no plot.

# gnuplot would read "0,5" as 0, and strcol() ends a quoted field at its first comma, which would make
# {model: fat-tree, taper: 2} and {model: fat-tree, taper: 4} equal. awk therefore splits the lines at
# the separator of the header, turns decimal commas into points and other commas into semicolons, and
# drops quotes and empty rows. It ends the last field with a comma too: if that field is empty,
# strcol() of gnuplot 5.4 would return text of an earlier row.
plain = 'NR == 1 { sub(/^\357\273\277/, ""); separator = /,/ ? "," : /;/ ? ";" : "\t" } ' \
    . '{ sub(/\r$/, ""); parts = split($0, part, "\""); row = ""; ' \
    . 'for (i = 1; i <= parts; i++) { if (i % 2) gsub(separator, "\001", part[i]); row = row part[i] } ' \
    . 'cells = split(row, cell, "\001"); row = ""; ' \
    . 'for (i = 1; i <= cells; i++) { ' \
    . 'gsub(/,/, cell[i] ~ /^-?[0-9]+,[0-9]+([eE][-+]?[0-9]+)?$/ ? "." : ";", cell[i]); ' \
    . 'row = row (i > 1 ? "," : "") cell[i] } ' \
    . 'if (row ~ /[^,]/) print row (NR > 1 ? "," : "") }'
escaped(text) = !strstrt(text, "'") ? text \
    : text[1:strstrt(text, "'")] . "\\''" . escaped(text[strstrt(text, "'") + 1:*])
csv_name = csv
if (csv[1:1] ne "<" && csv[1:1] ne "$") {
    csv = "< LC_ALL=C awk '" . plain . "' < '" . escaped(csv) . "'"
}

unset datafile
set key autotitle
set datafile separator "\n"
header = ""
stats csv every ::0::0 using (header = strcol(1), 0) nooutput
set datafile separator ","
if (GPVAL_VERSION >= 5.4) { set datafile columnheaders } else { set key autotitle columnhead }
set datafile missing NaN

# The names of the columns, as words.
columns = " "
do for [i = 1:strlen(header)] { columns = columns . (header[i:i] eq "," ? " " : header[i:i]) }
columns = columns . " "
is_in(name, list) = strstrt(" " . list . " ", " " . name . " ")
has_column(name) = is_in(name, columns)

# The kind of the current row of a results.csv, named as in reports if the run has a policy.
has_policy(n) = has_column("collective.policy") ? strcol("collective.policy") ne "none" : 0
kind_of(n) = strcol("kind") . (has_policy(0) ? "+policy" : "")
