# A results.csv that a spreadsheet saved gives the same report, and keeps the user's columns.
# shellcheck disable=SC2016 # The dollar signs belong to sed and awk.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

echo '{scenario: small.yaml, set: {workload.compute: {distribution: lognormal, median: 1ms, sigma: 1}},
    vary: {collective.kind: [sync, solo], workload.compute.sigma: [0.1, 0.25]}, repeat: 2}' > w.yaml
to_do 8 w.yaml -o sweep --keep-runs
cp sweep/results.csv clean.csv
call 0 report sweep
mv out expected

# saved_by COMMAND...: the table after this filter is as good as the clean one, and is kept.
saved_by() {
    "$@" < clean.csv | tee saved.csv > sweep/results.csv
    call 0 report sweep
    cmp expected out || fail "the report differs after $*"
    call 0 report sweep --detail
    to_do 0 w.yaml -o sweep
    identical clean.csv sweep/results.csv
    identical saved.csv sweep/results-before-1.csv
    rm -f sweep/results-before-1.csv
}
german='s/,/;/g; 1!s/\./,/g; s/true/WAHR/; s/$/\r/'
saved_by sed "$german"
saved_by sed "$german; 1s/^/sep=;\n/"
saved_by sed -E 's/([0-9]+)\.([0-9e-]+)/"\1,\2"/g; s/true/TRUE/'
saved_by sed 's/,8,/,8.0,/; s/,4096,/,4.096E+03,/'
saved_by sed '1s/.*/\U&/'
saved_by head -c -1
saved_by sed -E "$german; s/([0-9],[0-9]+)e-/\1E-/g; s/;0,1;/;1,00E-01;/; s/WAHR/VRAI/"
saved_by sed '1s/^/\xef\xbb\xbf/; s/$/,,/; $s/$/\n,,,\n"",""/'
saved_by sed '1!s/,,/,NA,/g; 1!s/,$/,NA/'
saved_by tr '\n' '\r'
saved_by sh -c "tr , '\t' | iconv -t UTF-16"

# Two tables of release 1.1.0: one with decimal commas, and one without its last line end.
for file in "$PCS_SOURCE"/tests/run/store/spreadsheet/results-{comma,no-line-end}.csv; do
    call 0 report "$file"
    says out '^solo gives up to 19 % more goodput than sync'
done

# A column before run_id is a setting, whatever its cells are. One behind it changes no finding.
# noted PLACE NAME EXPRESSION
noted() {
    awk -v name="$2" '{ cell = NR == 1 ? name : '"$3"'; print '"$1"' }' clean.csv > noted.csv
    call 0 report noted.csv
}
call 0 report clean.csv
grep -v '^More' out > finding
noted '$0 "," cell' note NR
equal "$(grep -v '^More' out)" "$(cat finding)"
noted 'cell "," $0' '' NR
equal "$(grep -v '^More' out)" "$(cat finding)"
noted 'cell "," $0' batch '"size" NR'
says out 'size9'
noted 'cell "," $0' site 'NR % 2 ? "east" : "west"'
says out 'east'

# The files of a result folder may be saved by a spreadsheet too.
cp -r sweep/runs/"$(values clean.csv run_id | cut -d' ' -f1)" one
call 0 report one --detail
mv out expected-one
cp -r one clean-one
for edit in "$german" 's/([0-9]+)\.([0-9e-]+)/"\1,\2"/g'; do
    for file in summary steps rounds; do
        sed -E "$edit" "clean-one/$file.csv" > "one/$file.csv"
    done
    call 0 report one --detail
    identical expected-one out
done
awk -F, -v OFS=, 'NR == 2 { $9 = sprintf("%.2E", $9) } 1' clean-one/summary.csv > one/summary.csv
call 0 report one
cp -r sweep folders
rm folders/rows-*
sed -i -E 's/([0-9]+)\.([0-9e-]+)/"\1,\2"/g' folders/runs/*/summary.csv
to_do 0 w.yaml -o folders
identical clean.csv folders/results.csv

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
sed -E '2s/,[0-9.]+,built-in/,920.122.182,built-in/' clean.csv > bad.csv
call 2 report bad.csv
says err 'bad.csv:2:.*sim_time_s.*misread the decimal points'

# A row ends in its empty words, so even the loss of one character is noticed.
for bytes in 2 3 4 5 6 7 8 9 10 30 50 70; do
    head -c "-$bytes" clean.csv > bad.csv
    call 2 report bad.csv
    says err 'bad.csv:9:.*cut off'
done
sed -E '$s/(,[^,]*){6}$/,,,,,,/' clean.csv | head -c -1 > resumed.csv
call 0 report resumed.csv
# ending CODE EDIT: the exit code of a report on the edited table without its last line end. As in
# release 1.3.0, the table ends in the name of the network.
ending() {
    sed -E "s/(,[^,]*){6}\$//; $2" clean.csv | head -c -1 > bad.csv
    call "$1" report bad.csv
    [ "$1" = 0 ] || says err 'cut off'
}
ending 0 's/aries$/mine.xml/'
ending 2 's/aries$/mine.xml/; $s/l$//'
ending 0 '8s/aries$/aries.xml/'
ending 0 '$s/built-in(.*)aries$/mpi\1/'
ending 0 '$s/(,[^,]*){6}$/,,,,,,/'
ending 2 '2s/aries$//; 3,$d'

# The tables of releases 0.1.0 and 1.0.0 end with a number, which the rows above show to be cut off.
sed 's/,machine.*//; s/,built-in.*//' clean.csv > old.csv
sed '1s/$/,note/; 1!s/$/,/' old.csv > old-noted.csv
sed -E '1!s/,[^,]*$/,1.2345678e-05/' old.csv > old-tiny.csv
for cut in 0:1:old 2:12:old 0:1:old-noted 2:3:old-noted 0:1:old-tiny 2:2:old-tiny 2:5:old-tiny; do
    IFS=: read -r code bytes file <<< "$cut"
    head -c "-$bytes" "$file.csv" > bad.csv
    call "$code" report bad.csv
    [ "$code" = 0 ] || says err 'bad.csv:9:.*cut off'
done

head -n 2 old-tiny.csv | head -c -5 > bad.csv
call 2 report bad.csv
says err 'bad.csv:2:.*cut off'

# Whatever else the user wrote is kept in a copy: a title, a comment, a row of totals, a remark in
# place of a figure, another name, another label of a setting, and columns that are named like ours.
for edit in '1s/^/My sweep,,\n/' '4s/^/# odd\n/' '$p; $s/[^,]*//g; $s/^/mean/' '2s/,4096,/,wrong,/' \
    '2s/,small,/,best,/' '2s/^sync/baseline/' '1s/^/platform,/; 1!s/^/ours,/' \
    '1s/$/,loss_final/; 1!s/$/,0.5/' '3s/$/,remark/'; do
    sed "$edit" clean.csv | tee edited.csv > sweep/results.csv
    to_do 0 w.yaml -o sweep
    says err 'kept as sweep/results-before-1.csv'
    identical edited.csv sweep/results-before-1.csv
    identical clean.csv sweep/results.csv
    rm -f sweep/results-before-1.csv
done

# Notes follow their runs, although the user has sorted the rows and the sweep has grown.
{
    sed -n '1s/.*/tag,&,note/p' clean.csv
    sed -n '9s/.*/#1,&,"two\nlines, ""quoted"""/p' clean.csv
    sed -n '2,8s/.*/,&/p' clean.csv
} > sweep/results.csv
sed -i 's/repeat: 2/repeat: 3/' w.yaml
to_do 4 w.yaml -o sweep
says sweep/results.csv ',machine,.*,caveats,network_revision,throughput_job,step_time_s,goodput,active_min,network,staleness_mean_flushed,metrics_revision,on_time_share,staleness_p99,words_per_step,words_bound,tag,note$'
equal "$(sed -n 12,13p sweep/results.csv)" "$(sed -n '9s/$/,"#1","two\nlines, ""quoted"""/p' clean.csv)"
equal "$(grep -c ',,$' sweep/results.csv)" 11
cp sweep/results.csv noted.csv
rm sweep/results-before-1.csv || fail 'the sorted table was not kept'
to_do 0 w.yaml -o sweep
identical noted.csv sweep/results.csv
[ ! -e sweep/results-before-1.csv ] || fail 'a copy was made although nothing was lost'

# A note on a run that leaves the table is kept in a copy.
sed -i 's/repeat: 3/repeat: 1/' w.yaml
to_do 0 w.yaml -o sweep
says err 'kept as sweep/results-before-1.csv'
identical noted.csv sweep/results-before-1.csv
exit "$failed"
