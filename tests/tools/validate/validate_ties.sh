# The table "Ties between ranks" of the validation page has the figures that its scenarios give.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

sed -nE 's/^\| .([a-z0-9]+)., [0-9]+ ms \| .(\{.*\}). \| (.*) \|$/\1;\2;\3/p' \
    "$PCS_SOURCE/docs/evidence/validation.md" > rows
[ "$(wc -l < rows)" = 4 ] || fail "the page does not have the four rows"
while IFS=';' read -r name compute stated; do
    call 0 run "$PCS_SOURCE/workloads/paper/$name.yaml" --set "workload.compute=$compute" -o run --force
    ours=$(awk -F, 'NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i }
        NR == 2 { printf "%.2f | %.2f | %.3f", $at["active_mean"], $at["staleness_mean"],
                      $at["step_time_s"] }' run/summary.csv)
    [ "$ours" = "$stated" ] || fail "$name with $compute gives $ours, and the page says $stated"
done < rows
exit "$failed"
