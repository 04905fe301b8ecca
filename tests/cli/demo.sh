# The demo works, prints the README's figures, and leaves the files that earlier releases left.
set -eu
# shellcheck source=tests/cli/checks.sh
. "$PCS_SOURCE/tests/cli/checks.sh"
rm -rf ./*

PATH=$PCS_BUILD:$PATH sh "$PCS_SOURCE/examples/demo.sh" demo > out 2> err || fail "$(cat err)"
! grep -E 'warning|note:' err || fail "the demo prints a warning or a notice"
says demo/solo/manifest.yaml '^machine: .?smpi'
headline=$(grep -m1 'more samples per hour (' out)
grep -qF "$headline" "$PCS_SOURCE/README.md" || fail "the README does not say: $headline"
says out '^  all 32 .* 9\.12 s'
says out '^  half .*\+22 %'
for file in compare.{html,csv} microbench.{txt,csv,png,svg} microbench/{results.csv,latency.png} \
    plots/latency.png; do
    [ -s "demo/$file" ] || fail "demo/$file is missing"
done
exit "$failed"
