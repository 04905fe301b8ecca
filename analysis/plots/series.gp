# Divides the rows of a results.csv or of a report's CSV into series, so that a line never averages
# different settings. Other scripts load this one after style.gp and columns.gp; it makes no plot.
#
# They define x_name (the column of the x axis), is_wanted(0) (whether the current row counts) and
# base_label(0). This script defines `series`, series_label[i], line style i and in_series(i).

# The varied keys precede run_id in a results.csv, and follow the fixed columns in other tables.
keys = has_column("metric") ? columns : columns[1:has_column("run_id") - 1]
no_keys = "run_id name seed kind by candidates metric value ci_low ci_high unit method caveats " . x_name

extra_keys = ""
setting(key) = strlen(strcol(key)) == 0 ? "" : ", " . (key eq "name" ? "" : key . "=") . strcol(key)
settings(list, k) = k == 0 ? "" : settings(list, k - 1) . setting(word(list, k))
label_with(list) = base_label(0) . settings(list, words(list))

# Counts the distinct texts that it is called with, after `eval restart`.
restart = 'distinct = "\n"; distinct_n = 0'
count(text) = strstrt(distinct, "\n" . text . "\n") ? 0 \
    : (distinct = distinct . text . "\n", distinct_n = distinct_n + 1, 1)
count_points = 'eval restart; stats csv using (is_wanted(0) ? ' \
    . 'count(label_with(tried) . "/" . strcol(x_name)) : 0) nooutput'

# A key enters the labels if rows with the same label and x differ in it. The name is tried first,
# as the shortest label, unless every point has a name of its own.
eval restart
stats csv using (is_wanted(0) ? count(strcol(x_name)) : 0) nooutput
has_one_x = distinct_n == 1
tried = ""
eval count_points
points = distinct_n
candidates = ""
do for [key in keys] { if (!is_in(key, no_keys)) { candidates = candidates . " " . key } }
if (has_column("name")) {
    tried = "name"
    eval count_points
    named_points = distinct_n
    eval restart
    stats csv using (is_wanted(0) ? count(label_with("name")) : 0) nooutput
    is_label = distinct_n < named_points || has_one_x
    candidates = is_label ? "name" . candidates : candidates . " name"
}
do for [key in candidates] {
    tried = extra_keys . " " . key
    eval count_points
    if (distinct_n > points) { extra_keys = tried; points = distinct_n }
}

array series_label[points + 1]
array series_kind[points + 1]
add_series(label) = count(label) \
    ? (series_label[distinct_n] = label, series_kind[distinct_n] = strcol("kind"), 1) : 0
eval restart
# The kinds that wait for all ranks are the baselines, and come first.
stats csv using (is_wanted(0) && is_in(strcol("kind"), "sync mpi dense") \
                 ? add_series(label_with(extra_keys)) : 0) nooutput
stats csv using (is_wanted(0) ? add_series(label_with(extra_keys)) : 0) nooutput
series = distinct_n
if (series > 0) { eval set_series_styles }
in_series(i) = is_wanted(0) && label_with(extra_keys) eq series_label[i]

longest = 0
do for [i = 1:series] { longest = strlen(series_label[i]) > longest ? strlen(series_label[i]) : longest }
start(format) = start_with_key(format, series + exists("has_further_entry"), \
                               exists("has_further_entry") && longest < 11 ? 11 : longest)
