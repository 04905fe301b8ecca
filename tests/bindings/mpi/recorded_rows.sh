# recorded_rows.sh MPI: the rows of a recording agree with what marked.c knows about its gradients,
# as does the report on it, and recording.yaml names the rule.
set -eu
# shellcheck source=tests/bindings/mpi/recording_checks.sh
. "$PCS_SOURCE/tests/bindings/mpi/recording_checks.sh"
ranks=3
if [ "$mpi" = smpi ]; then ranks=4; fi

# is_exact RULE ARGUMENT...
is_exact() {
    rm -rf r
    RULE=$1 record r $ranks marked rows=1 "${@:2}" steps=30
    grep '^row' out | sort > true_rows
    says true_rows '^row 0 0 '
    awk -F , 'FNR > 1 { print "row", $1, ($2 == FNR - 2 ? $5 - $9 : "?"), ($6 < 0 ? -1 : $6 - $5) }' \
        r/rank-*.csv | sort > recorded_rows
    diff true_rows recorded_rows > differences || fail "$*: $(head -n 8 differences)"
    "$pcollsim" report r --warmup 0 --format csv > report.csv
    awk -F '[ ,]' -v ranks=$ranks '
        function differs(a, b) { return (a - b) ^ 2 > 1e-16 }
        NR == FNR { truth[$1] = $2; next }
        { found[$7] = $8 }
        END {
            steps = (truth["computed"] + found["skipped"]) / ranks
            exit differs(found["staleness_mean"], truth["staleness_mean"]) ||
                differs(found["staleness_max"], truth["staleness_max"]) ||
                differs(found["active_mean"] * steps, truth["on_time"]) ||
                differs(found["lost"] + found["left_over"], truth["computed"] - truth["received"])
        }' out report.csv || fail "$*: the report differs from the true figures"
}

# keeps_times RULE ARGUMENT...: it is also exact, and takes the same simulated times unrecorded.
keeps_times() {
    is_exact "$@"
    [ "$mpi" = smpi ] || return 0
    grep '_s ' out > recorded_times
    RULE=$1 record '' $ranks marked "${@:2}" steps=30
    grep '_s ' out | diff - recorded_times || fail "$*: recording has changed simulated times"
}

keeps_times sync rest=25
says out '^on_time_share 1.000000000$'
is_exact majority buckets=3 rest=20 slow=2 steps=80
is_exact 'solo sync_period=none' slow=8 steps=70 us=200
is_exact 'solo max_staleness=3' in_order=1 rest=7 timeout=1000
keeps_times 'quorum 2 grace=0.2ms' skip=1 buckets=2 rest=20 slow=4
is_exact 'solo late=replace' buckets=2 rest=25 slow=3
is_exact 'solo late=replace next_step=newest' slow=3 leave=1
is_exact 'majority late=drop' buckets=2 rest=25 slow=3
is_exact backup-workers slow=4 rest=15
keeps_times 'solo sync_period=none' slow=3 leave=1 buckets=2

# Rows that no round takes for a long time keep their order and get their round.
steps=150
if [ "$mpi" = smpi ]; then steps=1000; fi
lag() {
    rm -rf r
    RULE="solo sync_period=none $2" record r 2 recorded "$1" $steps
    all_passed 2
    equals "$(echo r/*)" 'r/buckets.csv r/rank-0.csv r/rank-1.csv r/recording.yaml'
    awk -F , -v steps=$steps 'NR > 1 && NR <= steps + 1 { print ($2 == NR - 2 && $5 == $2 ? $6 : "?") }' \
        r/rank-1.csv | uniq -c | xargs > taken
}
lag lag_rest ''
equals "$(cat taken)" "$steps $steps"
equals "$(tail -n 1 r/rank-1.csv | cut -d , -f 2,5,9)" "$steps,$((steps + 1)),1"
lag lag ''
equals "$(cat taken)" "$steps -2"
lag lag late=replace
equals "$(cat taken)" "$((steps - 1)) -1 1 -2"
lag lag late=drop
equals "$(cat taken)" "$steps -1"

# Rules and files are the same in a locale with a decimal comma, if one can be compiled here.
# SimGrid cannot read its own settings in such a locale.
half=0.5
printf 'LC_NUMERIC\ndecimal_point ","\nthousands_sep "."\ngrouping 3\nEND LC_NUMERIC\n' > comma.txt
[ "$mpi" = smpi ] || localedef -c -i comma.txt ./comma > /dev/null 2>&1 || true
if [ -f comma/LC_NUMERIC ]; then
    launcher=(env -u LC_ALL "LOCPATH=$PWD" LC_NUMERIC=comma "${launcher[@]}")
    half=0,5
fi
record rule 4 rule_texts
says out "^half $half\$"
equals "$(grep -h '^rule' rule/recording.yaml rule-?/recording.yaml)" "$(grep '^rule' out)"
record in-locale 2 recorded plain
equals "$(rows in-locale/rank-1.csv)" 3
equals "$(tail -n 1 in-locale/buckets.csv)" bucket0,1,1.0000

record old 2 binary_1_2
all_passed 2
says old/recording.yaml '^schedule: ring$'
exit $failed
