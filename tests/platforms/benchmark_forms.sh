# Benchmark output in the forms in which people have it. Unless a file is refused, it must give the
# times of the clean file: 300 us + size / 20 GB/s, for 8 ranks on 4 nodes.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
# shellcheck source=tests/platforms/benchmark_output.sh
. "$PCS_SOURCE/tests/platforms/benchmark_output.sh"
rm -rf ./*
seeds=$PCS_SOURCE/tests/fuzz/benchmark-seeds
size=(--benchmark-ranks 8 --benchmark-nodes 4)

# is_right FILE [OPTION...]
is_right() {
    call 0 platform "$1" --check "${@:2}"
    says out ', 8 ranks on 4 nodes: an allreduce takes 300 us \+ size / 20 GB/s'
    fits_within 2
}

# is_complete DESCRIPTION [OPTION...]: form.txt is right, with all 11 sizes and without a warning.
is_complete() {
    is_right form.txt "${@:2}"
    [ "$(grep -c ' us .* us .* %$' out)" = 11 ] || fail "$1: sizes are missing"
    [ -z "$(sed -n 2p out)" ] || fail "$1: $(sed -n 2p out)"
}

curve 300 20 > right
as_nccl 8 2 < right > nccl.txt
as_osu < right > osu.txt
as_imb Allreduce 8 < right > imb.txt

for name in timestamps labels broken-rows scaling; do is_right "$seeds/$name.txt"; done
says out '^The benchmark file holds several jobs. The one of 8 ranks on 4 nodes is used \(line 37\)'
for name in shortened imb osu-twice; do is_right "$seeds/$name.txt" "${size[@]}"; done
says out '^The times are the mean of 2 runs'
refuses "$seeds/tuning.txt" 'tuning.txt:19:1: the tables disagree: .* in line 38'

# ---- prefixes ----
for prefix in '[0] ' '0:' '[1,0]<stdout>:' '2026-01-05T10:00:00.123Z ' 'Jan  5 10:00:01 n1 job[77]: ' \
    'worker-0  | ' '(Rank 0 pid=12) ' '1767607200.25 ' '17 4 ' '#12 3.45 ' 'logs/run.out:' '> '; do
    for tool in nccl osu imb; do
        awk -v prefix="$prefix" '{ print prefix $0 }' $tool.txt > form.txt
        is_complete "$tool with '$prefix'" "${size[@]}"
    done
done
for tool in nccl osu imb; do
    awk '{ print (NR % 2 ? "up 59 s " : "up 1 min 2 s ") $0 }' $tool.txt > form.txt
    is_complete "$tool with prefixes of varying length" "${size[@]}"
    sed 'a 12:30:45 srun: job 4 has 2 nodes' $tool.txt > form.txt
    is_complete "$tool among other lines" "${size[@]}"
    tr '\n' '\r' < $tool.txt > form.txt
    is_complete "$tool with carriage returns" "${size[@]}"
done

# ---- debug output inside the rows ----
debug='10-0-0-1:100:100 [0] NCCL INFO AllReduce: opCount 5 count 4 datatype 7 op 0 root 0'
for edit in "s/ -1 / -1$debug\n$debug\n /" "s/\( -1 [^ ]* [^ ]* [^ ]* 0\) /\1$debug\n /" \
    "s/ -1 \([^ ]* [^ ]* [^ ]* 0\) / -1\n$debug\n \1$debug\n /" "s/ 0\$/ 0$debug\n/" "s/^ /$debug /" \
    "s/ -1 / -1libfabric:1:efa:warn: no cache\n /"; do
    sed "$edit" nccl.txt > form.txt
    is_complete "$edit"
    sed -i 's/^/10:00:01.5 3: /' form.txt
    is_complete "$edit, with a prefix"
done
sed "12s/ 0 [^ ]* [^ ]* [^ ]* 0\$/ 0$debug/" nccl.txt > form.txt
is_right form.txt

# ---- layouts ----
sed 's/#wrong/& i_min i_max i_p99 i_cv%/g; s/\( [0-9.]* [0-9.]* [0-9.]* 0\)\( \|$\)/\1 9.00 9.50 9.40 1.20 /g
    s/\[0x07\]/[0000:05:00]/; 1i # Collective test starting: all_reduce_perf' nccl.txt > form.txt
is_complete 'statistics of iterations'
sed 's/#wrong$/& algo proto nchannels timestamp/; s/ 0$/ N\/A RING SIMPLE 32 2026-01-05 10:00:00/
    s/ float / bfloat16 /; 1i rccl-tests: Version develop:0000000' nccl.txt > form.txt
is_complete 'further columns'
awk '/Rank/ { sub(/Group.*Pid +[0-9]+ /, ""); print; next }
    /size/ { print "# bytes N type op time algbw busbw res time algbw busbw res"; next }
    { printf "%s %s float sum %.4f %s %s 0e+00 %.4f %s %s 0e+00\n", $1, $2, $6 / 1e3, $7, $8, $10 / 1e3, $11, $12 }' \
    nccl.txt > form.txt
is_complete 'milliseconds'
sed 's/Avg Latency(us)/& Min Latency(us) Max Latency(us) Iterations Validation/; s/^[0-9].*/& 1.00 2.00 100 Pass/' \
    osu.txt > form.txt
is_complete 'full statistics of OSU' "${size[@]}"

# ---- shortened lists of devices ----
for edit in '2,7c ...' '2,7d' '3,8c # ...' '3,8d' '1,7d' '1,8d'; do
    sed "$edit" nccl.txt > form.txt
    is_complete "devices after $edit" "${size[@]}"
    refuses form.txt '--benchmark-nodes'
done
sed '2,7c ...' nccl.txt > form.txt
is_complete 'the last device tells the ranks' --benchmark-nodes 4
refuses form.txt 'lists 8 ranks' --benchmark-ranks 16 --benchmark-nodes 4
sed 3,8d nccl.txt > form.txt
refuses form.txt 'not those of an allreduce on 4 ranks' --benchmark-ranks 4 --benchmark-nodes 2

# ---- several tables ----
for tool in 'as_nccl 8 2' as_osu 'as_imb Allreduce 8'; do
    for factor in 0.95 1.05 1; do awk -v f=$factor '{ print $1, f * $2 }' right | $tool; done > form.txt
    is_right form.txt "${size[@]}"
    says out 'mean of 3 runs'
    { head -5 right | $tool; tail -6 right | $tool; } > form.txt
    is_right form.txt "${size[@]}"
    { curve 300 20 | $tool; curve 390 15 | $tool; } > form.txt
    refuses form.txt 'the tables disagree' "${size[@]}"
    # One run is faster for small sizes and the other for large ones, as with trees and rings.
    { curve 300 20 | $tool; curve 100 12 | $tool; } > form.txt
    refuses form.txt 'the tables disagree' "${size[@]}"
    { $tool < right; awk '{ print $1, $2 * (NR == 6 ? 3 : 1) }' right | $tool; } > form.txt
    is_right form.txt "${size[@]}"
    says out 'disagree at some sizes, by up to 200 % at 32 MiB'
done
{ cat nccl.txt; curve 300 2 | as_nccl 8 2 | grep -v '#'; } > form.txt
refuses form.txt 'the tables disagree'
{ cat nccl.txt; sed 's/ on n/ on other/' nccl.txt; } > form.txt
is_right form.txt
{ curve 30 200 | as_nccl 16 16; cat nccl.txt; curve 100 40 | as_nccl 4 2; } > form.txt
is_right form.txt
call 0 platform form.txt --check --benchmark-ranks 4
says out '4 ranks on 2 nodes: an allreduce takes 100 us \+ size / 40 GB/s'

# Other collectives, with and without titles.
curve 10 90 > other
{
    as_nccl 8 2 1 < other
    as_nccl 8 2 1 < other | sed 's/ sum / none /'
    cat nccl.txt
    echo '# Collective test starting: broadcast_perf'
    as_nccl 16 2 < other
    as_osu < other | sed s/Allreduce/Allgather/
} > form.txt
is_right form.txt
as_nccl 2 1 < other | sed 's/ -1 / 0 /' > form.txt
refuses form.txt 'not those of an allreduce on 2 ranks'
{
    as_imb Sendrecv 8 < other
    as_imb Allreduce 2 < other
    as_imb Allreduce 8 < right | sed '$i 2147483648 out-of-mem.; needed X=   4.001 GB'
    as_imb Reduce 8 < other
    as_imb Multi-Allreduce 16 < other
    as_imb Iallreduce 16 < other
    printf '# Benchmarking Barrier\n# #processes = 8\n #repetitions t_min[usec] t_max[usec] t_avg[usec]\n'
    echo '1000 2.10 2.20 2.15'
} > form.txt
is_right form.txt --benchmark-nodes 4
says out '^Incomplete rows .*: 1\.$'
refuses form.txt 'does not say on how many nodes .* give --benchmark-nodes$'
as_imb Bcast 8 < other > form.txt
refuses form.txt 'no allreduce times' "${size[@]}"

# ---- files of another kind ----
printf 'Job 17 started\nerror: no such device: [0\n\tat line 3\n' > job.log
: > empty
for file in job.log ./job.log ./empty; do
    refuses $file 'unknown kind of file; expected a YAML spec file, or the output of'
    call 2 compare '{distribution: constant, value: 1s}' --platform $file
    says err 'unknown kind of file; expected a preset'
done
call 2 run microbench --platform ./nccl.txt
says err 'not a spec file.*pcollsim platform FILE --check'
printf '# Benchmarking cluster\nmodel: flat\n' > spec
call 0 platform ./spec --ranks 4 --describe
echo 'taper: [' >> spec
call 2 platform ./spec --ranks 4 --describe
says err 'spec:[0-9]+:[0-9]+: '
exit "$failed"
