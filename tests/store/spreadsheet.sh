# A results.csv that a spreadsheet saved gives the same report, and keeps the user's columns.
# shellcheck source=tests/store/common.sh
. "$PCS_SOURCE/tests/store/common.sh"

echo '{scenario: small.yaml, set: {workload.compute: {distribution: lognormal, median: 1ms, sigma: 1}},
    vary: {collective.kind: [sync, solo], workload.compute.sigma: [0.1, 0.25]}, repeat: 2}' > w.yaml
to_do 8 w.yaml -o sweep --keep-runs
cp sweep/results.csv clean.csv
call 0 report sweep
mv out expected

# saved_by COMMAND...: the table after this filter is as good as the clean one.
saved_by() {
    "$@" < clean.csv > sweep/results.csv
    call 0 report sweep
    cmp expected out || fail "the report differs after $*"
    call 0 report sweep --detail
    to_do 0 w.yaml -o sweep
    identical clean.csv sweep/results.csv
}
german='s/,/;/g; 1!s/\./,/g; s/true/WAHR/; s/$/\r/'
saved_by sed "$german"
saved_by sed "$german; 1s/^/sep=;\nMy sweep;;;\n/"
saved_by sed -E 's/([0-9]+)\.([0-9e-]+)/"\1,\2"/g; s/true/TRUE/'
saved_by sed 's/,8,/,8.0,/; s/,4096,/,4.096E+03,/'
saved_by sed '1s/.*/\U&/'
saved_by head -c -1
saved_by tr '\n' '\r'
saved_by sh -c "tr , '\t' | iconv -t UTF-16"

# Rounded figures still belong to the kept traces.
sed -E 's/(\.0*[0-9]{6})[0-9]+/\1/g' clean.csv > sweep/results.csv
call 0 report sweep --detail
equal "$(head -n 1 out)" "$(head -n 1 expected)"

# What could mean another number is refused.
for edit in '2s/,4096,/,4.000,/' '2s/,4096,/,"4,096",/'; do
    sed "$edit" clean.csv > bad.csv
    call 2 report bad.csv
    says err 'bad.csv:2:.*bytes'
done
for bytes in 3 40; do
    head -c "-$bytes" clean.csv > bad.csv
    call 2 report bad.csv
    says err 'bad.csv:9:.*cut off'
done

# Notes follow their runs, although the user has sorted the rows and the sweep has grown.
{
    sed -n '1s/.*/tag,&,note/p' clean.csv
    sed -n '9s/.*/#1,&,"two\nlines, ""quoted"""/p' clean.csv
    sed -n '2,8s/.*/,&/p' clean.csv
} > sweep/results.csv
sed -i 's/repeat: 2/repeat: 3/' w.yaml
to_do 4 w.yaml -o sweep
says sweep/results.csv ',machine,.*,caveats,tag,note$'
equal "$(sed -n 12,13p sweep/results.csv)" "$(sed -n '9s/$/,"#1","two\nlines, ""quoted"""/p' clean.csv)"
equal "$(grep -c ',,$' sweep/results.csv)" 11
cp sweep/results.csv noted.csv
to_do 0 w.yaml -o sweep
identical noted.csv sweep/results.csv
[ ! -e sweep/results-before-1.csv ] || fail 'a copy was made although nothing was lost'

# A note on a run that leaves the table is kept in a copy.
sed -i 's/repeat: 3/repeat: 1/' w.yaml
to_do 0 w.yaml -o sweep
says err 'kept as sweep/results-before-1.csv'
identical noted.csv sweep/results-before-1.csv
exit "$failed"
