# Each script in analysis/plots works alone on a CSV file, as the command at its top says.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
scripts="$PCS_SOURCE/analysis/plots"
rm -rf ./*

cat > report.csv << 'END'
run_id,name,seed,ranks,kind,bytes,metric,value,ci_low,ci_high,unit,method
a1,n,1,32,solo,64,latency_mean_s,0.0006,0.0005,0.0007,s,batch means
a2,n,2,32,solo,64,latency_mean_s,0.0007,0.0006,0.0008,s,batch means
a3,n,1,32,solo,4194304,latency_mean_s,0.01,,,s,none
a4,n,1,64,sync,64,latency_mean_s,0.0155,0.015,0.016,s,batch means
a4,n,1,64,sync,4096,latency_mean_s,0.016,0.0155,0.0165,s,batch means
b1,n,1,32,solo,64,speedup_latency,1.9,1.7,2.1,,paired t
b2,n,1,128,solo,64,speedup_latency,3,2.7,3.2,,paired t
b3,n,1,32,a_b<c,64,speedup_latency,1.4,,,,none
b4,n,1,128,a_b<c,64,speedup_latency,1.6,,,,none
END
printf 'step,time_s,loss\n1,0.5,1\n2,1,0.5\n' > solo.csv
printf 'step,time_s,loss\n1,1,1\n2,2,0.25\n' > sync.csv

# plot SCRIPT CSV OUT TEXT...: both files are made, without a word, and the SVG holds each text.
plot() {
    local script=$1 csv=$2 out=$3 text
    shift 3
    gnuplot -e "csv='$csv'; out='$out'" "$scripts/$script.gp" > said 2>&1 ||
        fail "$script.gp: exit code $?"
    is_empty said
    [ "$(head -c 4 "$out.png" | tail -c 3)" = PNG ] || fail "$out.png is no PNG"
    tail -2 "$out.svg" | grep -q '</svg>' || fail "$out.svg is not complete"
    for text in "$@"; do
        grep -qF -- "$text" "$out.svg" || fail "$out.svg does not say: $text"
    done
}

plot latency report.csv latency 'call latency (ms)' 'gradient size' '64 B' '4 MiB' \
    'solo, 32 ranks' 'sync, 64 ranks'
plot speedup report.csv speedup 'speedup of call latency' 'a_b&lt;c' '> 128<'
plot loss 'solo.csv sync.csv' loss 'simulated time (s)' '>sync.csv<'
printf '%s\n' kind,bytes,latency_s,published_latency_s,published_error_s \
    {mpi,majority,solo},{64,4096},0.002,0.003,0.001 > microbench.csv
plot microbench microbench.csv microbench 'solo, published' 'majority, simulated'

# A line, marks and an entry of the legend for each of the two series.
[ "$(grep -c 'id="gnuplot_plot_' latency.svg)" = 6 ] || fail "latency.svg: lines and marks"

# Settings; the other way to call; and calls that are wrong.
gnuplot -e "csv='report.csv'; out='one'; formats='svg'; title='T <1>'" "$scripts/latency.gp"
[ ! -e one.png ] || fail "one.png was not asked for"
grep -q 'T &lt;1>' one.svg || fail "one.svg: title"
gnuplot -c "$scripts/loss.gp" 'solo.csv sync.csv' again
cmp -s loss.svg again.svg || fail "-c gives another plot"
refused() {
    local code=0
    gnuplot "$@" > said 2>&1 || code=$?
    [ $code = 2 ] || [ $code = 1 ] || fail "gnuplot $*: exit code $code"
}
for script in latency speedup loss; do
    refused "$scripts/$script.gp"
    says said "^usage: gnuplot -e .*$script.gp"
done
refused -e "csv='report.csv'; out='none'; metric='nothing'" "$scripts/latency.gp"
says said 'no row of report.csv has the metric nothing'
exit $failed
