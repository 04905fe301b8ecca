# Reads the header of the file `csv`. Other scripts load this one; it makes no plot.
unset datafile
set datafile separator "\n"
header = ""
stats csv every ::0::0 using (header = strcol(1), 0) nooutput
set datafile separator ","
set datafile columnheaders
set datafile missing NaN

# The names of the columns, as words.
columns = " "
do for [i = 1:strlen(header)] { columns = columns . (header[i:i] eq "," ? " " : header[i:i]) }
columns = columns . " "
is_in(name, list) = strstrt(" " . list . " ", " " . name . " ")
has_column(name) = is_in(name, columns)
