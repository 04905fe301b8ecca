# Logs that release 1.0.0 read by their third column are read so again, where that is safe.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

# make_log HEADER FORMAT VALUE UNIT_S: log.csv, and right.csv with the seconds that it stands for.
make_log() {
    awk -v header="$1" -v format="$2\n" -v unit="$4" 'BEGIN {
        if (header) print header
        print "rank,step,seconds" > "right.csv"
        for (step = 0; step < 40; step++) for (rank = 0; rank < 4; rank++) {
            x = (x * 421 + 1663) % 7875
            value = '"$3"'
            printf format, rank, step, value, value * (0.3 + x % 7 / 20)
            print rank "," step "," value * unit > "right.csv"
        } }' > log.csv
}

run_trace() {
    call "$1" run small.yaml --set={ranks=4,steps=40} -o "run-$2" --force \
        --set "workload={compute: {distribution: trace, file: $2}}"
}

# check IMPORT_CODE COMPARE_CODE NOTE: a scenario reads log.csv, and the commands end like this.
check() {
    run_trace 0 log.csv
    says err "warning: .*$3"
    equal "$(values run-log.csv/steps.csv compute_s | xargs printf '%.7f\n' | cksum)" \
        "$(sed 1d right.csv | sort -t, -k1,1n -k2,2n | cut -d, -f3 | xargs printf '%.7f\n' | cksum)"
    call "$1" workload import log.csv -o imported.csv
    if [ "$1" = 0 ]; then
        cat out err > both
        says both "$3"
        run_trace 0 imported.csv
        equal "$(grep data_values run-imported.csv/manifest.yaml)" "$(grep data_values run-log.csv/manifest.yaml)"
    fi
    call "$2" compare log.csv --rules solo --seeds 1
}

varied='(1001 + x % 499) / 1000'
for other in attention_s cpu_time_s; do
    make_log "rank,step,compute_s,$other" %d,%d,%.3f,%.4f "$varied" 1
    check 0 0 "--column 'compute_s \+ $other'"
    says out "$other is not counted"
done
make_log '' %d,%d,%d '1 + int(x / 2700)' 1
check 0 0 --rank-column

for name in avg_step_time mean_time 'Average Compute Time (s)'; do
    make_log "rank,step,$name" %d,%d,%.3f "$varied" 1
    check 0 2 'an average over several steps'
    says err --column
done
for edit in 'y/,/;/' 'y/,./;,/' 'y/,/\t/' 'y/,./\t,/'; do
    make_log rank,step,time_ms %d,%d,%.3f "$varied" 0.001
    sed -i "$edit" log.csv
    check 0 2 'If it means 1328, .* --decimal'
    says err --decimal
done
# The warning also reaches those who name the log in a scenario or a model.
call 0 compare run-log.csv/scenario.yaml --rules solo --seeds 1
says out --decimal
for operand in run-log.csv/scenario.yaml '{distribution: trace, file: log.csv}'; do
    call 0 workload "$operand"
    says err --decimal
done
# 987 beside 1,328 shows that the comma separates thousands.
sed -i '2s/1,.*/987/' log.csv
call 0 workload import log.csv -o imported.csv
says imported.csv '^0,1,1\.[0-9]+$'

for header in rank,step,seconds ''; do
    make_log "$header" %d,%d,%.2f '(10 + 2 * rank + step) / 100' 1
    check 2 2 'grows in every step'
done
make_log rank,step,backward_s %d,%d,%.3f "$varied" 1
check 2 2 'only a part of a step'
make_log rank,step,time %d,%d,%.1f '1700000000.5 + step' 1
run_trace 2 log.csv
exit "$failed"
