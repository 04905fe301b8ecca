# The demo works, tells the README's story on one screen, and leaves the files that earlier releases left.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

PATH=$PCS_BUILD:$PATH sh "$PCS_SOURCE/examples/demo.sh" demo > out 2> err || fail "$(cat err)"
! grep -E 'warning|note:|Caveat' out err demo/messages.txt || fail "the demo has a warning or a notice"
[ "$(cat out err | wc -l)" -le 30 ] || fail "the demo prints more than a screen"
[ "$(grep ' ms ' out | grep -cxFf "$PCS_SOURCE/README.md")" = 8 ] || fail "the README has another table"
read -r _ rate _ _ _ _ _ staleness _ < <(grep '^  solo-aries' out)
says "$PCS_SOURCE/README.md" "^Throughput: $rate steps per second"
says "$PCS_SOURCE/README.md" "^solo .* $staleness "
says out '^  majority-fat-tree.yaml .* steps per second'
says demo/majority/manifest.yaml '^machine: .?smpi'
says out ': 9 of 10 predictions are within 10 %$'
says demo/microbench.csv '^64,solo,1,0\.000256.*,1\.06,0\.34,1,0\.00075[0-9]*,0\.000256'
[ "$(wc -L < demo/microbench.txt)" -le 100 ] || fail "the table is wider than 100 columns"
gnuplot -c "$PCS_SOURCE/workloads/paper/microbench.gp" demo/microbench/results.csv plot > said 2>&1
is_empty said
[ "$(head -c 4 plot.png | tail -c 3)" = PNG ] || fail "plot.png is no PNG"
says demo/solo/manifest.yaml '^machine: .?smpi'
says demo/compare.txt '^  all 32 .* 9\.12 s'
says demo/compare.txt '^  half .*\+22 %'
for file in aries.{xml,hosts} networks.{html,yaml} networks-plots/{tradeoff,staleness-distribution}.png \
    compare.{html,csv} microbench.{txt,csv,png,svg} microbench/{results.csv,latency.png} \
    plots/latency.png; do
    [ -s "demo/$file" ] || fail "demo/$file is missing"
done
call 0 run demo/job.yaml
exit "$failed"
