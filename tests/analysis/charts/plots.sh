# report --plots, and the shipped scripts on the results of a sweep.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
scripts="$PCS_SOURCE/analysis/plots"
releases="$PCS_SOURCE/tests/releases"

# shows SVG TEXT...: the image has each text as a label.
shows() {
    python3 - "$@" << 'END' || fail "labels of $1"
import sys, xml.etree.ElementTree as tree
labels = ["".join(t.itertext()).strip() for t in tree.parse(sys.argv[1]).findall(".//{*}text")]
lines = "".join(labels).replace(" ", "")  # A long label is broken into lines.
for text in sys.argv[2:]:
    assert text in labels or (len(text) > 24 and text.replace(" ", "") in lines), (text, labels)
END
}

# layout ARGUMENTS...: writes the scripts without gnuplot, then draws only quick/latency.svg.
layout() {
    PATH=/nonexistent "$pcollsim" report "$@" --plots quick 2> err || fail "report $*: $(cat err)"
    says err 'gnuplot is not installed'
    gnuplot -e "formats='svg'" quick/latency.gp 2> err || fail "quick/latency.gp of $*"
    # gnuplot looks for markup when it measures a text of several lines, though not when it draws it.
    sed -i '/warning: enhanced text parser/d' err
    is_empty err
}

cat > base.yaml << 'END'
format: 1
ranks: 4
steps: 8
collective: {kind: sync, bytes: 64}
workload: {delay: {distribution: exponential, mean: 10ms}}
END
cat > networks.yaml << 'END'
scenario: base.yaml
vary:
  platform: [{model: flat, links: edr}, {model: flat, links: 10gbe}]
  collective.kind: [sync, solo]
  collective.bytes: [1MiB, 1024, 32KiB]
repeat: 2
END
call 0 sweep networks.yaml -o networks --keep-runs
call 0 report networks --plots plots
says_only err 'the plots are in plots; '
[ ! -e plots/speedup.png ] || fail 'a plot is called speedup'
for file in plots/{throughput,latency,staleness,speedup-latency}.{png,svg,gp,csv}; do
    [ -s "$file" ] || fail "no $file"
done
shows plots/latency.svg 'gradient size' 'call latency (ms)' 'Mean call latency' '1 KiB' '1 MiB' sync solo \
    'links = edr' 'links = 10gbe'
shows plots/throughput.svg 'throughput (steps/s)'
says plots/report.csv ',method,platform,collective.kind,collective.bytes,collective.bytes_B,caveats$'
python3 - << 'END' || fail "the points are not the means over seeds"
import csv, math
runs = list(csv.DictReader(open("networks/results.csv")))
points = list(csv.DictReader(open("plots/latency.csv")))
assert [p["x"] for p in points] == ["1024", "32768", "1048576"] * 4
for p in points:
    a, b = (float(r["latency_mean_s"]) for r in runs
            if (r["platform"], r["kind"], r["bytes"]) == (p["platform"], p["series"], p["x"]))
    assert math.isclose(float(p["value"]), (a + b) / 2)
    assert math.isclose(float(p["ci_high"]), (a + b + 12.7062047 * abs(a - b)) / 2, rel_tol=1e-6)
END
layout networks --axis platform
shows quick/latency.svg 'links of the network' edr '32 KiB'
call 2 report networks --plots none --axis colour
says err 'expected one of .*platform'

# The shipped scripts keep the networks apart.
cp networks/results.csv "it's here.csv"
for csv in "it's here.csv" plots/report.csv; do
    gnuplot -e "formats='svg'" -c "$scripts/latency.gp" "$csv" alone
    shows alone.svg {sync,solo}', 4 ranks, platform={model: flat; links: '{edr,10gbe}'}'
done
# They draw the same after a spreadsheet has saved the table.
gnuplot -e "formats='svg'" -c "$scripts/latency.gp" networks/results.csv clean
for separator in ',' ';'; do
    python3 - "$separator" > saved.csv << 'END'
import csv, sys
print("\ufeff", end="")
rows = [[cell.replace(".", ",") if cell[:1].isdigit() else cell for cell in row]
        for row in csv.reader(open("networks/results.csv"))]
csv.writer(sys.stdout, delimiter=sys.argv[1]).writerows(rows + [[""] * len(rows[0])])
END
    gnuplot -e "formats='svg'" -c "$scripts/latency.gp" saved.csv saved
    cmp clean.svg saved.svg || fail "the plot differs with decimal commas and the separator $separator"
done
gnuplot -e "formats='svg'; axis='bytes'" -c "$scripts/speedup.gp" plots/report.csv alone
shows alone.svg 'solo, platform={model: flat; links: edr}'
gnuplot -e "formats='svg'" -c "$scripts/sweep_quorum.gp" \
    "$PCS_SOURCE/tests/data/samples/sweep-quorum.csv" quorum 2> err || fail sweep_quorum.gp
shows quorum.svg 'closed form'

# A mapping with one varied member is a numeric axis; a kind without the key is a level line.
cat > quorums.yaml << 'END'
scenario: base.yaml
vary:
  workload.delay: [{distribution: exponential, mean: 500us}, {distribution: exponential, mean: 4ms}]
zip: {collective.kind: [sync, quorum, quorum], collective.arrivals: [~, 50%, 75%]}
repeat: 2
END
call 0 sweep quorums.yaml -o quorums
layout quorums
shows quick/latency.svg 'mean delay (ms)' 0.5 'quorum, arrivals = 75%'
layout quorums --axis arrivals
shows quick/latency.svg 'arrivals that start a round (%)' sync 'mean = 4ms'

# A user's text stays text, as a tic, in the legend and in the CSV.
cat > labels << 'END'
=1+1 "a", 'b'' 100%s
`touch made` @out x_1^{2} <&> #é\
END
python3 - << 'END'
import csv
rows = list(csv.reader(open("networks/results.csv")))[:7]
with open("odd.csv", "w") as file:
    csv.writer(file, lineterminator="\n").writerows([rows[0]] + [
        [label] + row[1:] for label in open("labels").read().splitlines() for row in rows[1:]])
END
mapfile -t labels < labels
layout odd.csv --axis platform
shows quick/latency.svg "${labels[@]}"
layout odd.csv
shows quick/latency.svg "${labels[@]/#/sync, }"
says quick/report.csv ",\"'=1\\+1"
gnuplot -e "formats='svg'" -c "$scripts/latency.gp" odd.csv alone
[ ! -e made ] || fail "a label was run as a command"

# Another report replaces generated files and removes outdated ones. It keeps the user's.
echo mine > plots/notes.txt
echo '# edited' >> plots/latency.gp
call 0 report "$releases/0.1.0/results/quorum" --plots plots
shows plots/participation.svg 'arrived, closed form'
shows plots/staleness.svg 'staleness (steps)'
shows plots/idle.svg computing
shows plots/traffic.svg messages
[ ! -e plots/throughput.png ] || fail "an outdated plot was kept"
call 2 report "$releases/0.1.0/results/sparse/summary.csv" --plots plots
says err 'plots/latency.gp was edited'
says plots/latency.gp '^# edited'
says plots/notes.txt mine
rm -r quick
layout "$releases"/0.1.0/results/{train,quorum}
gnuplot -e "formats='svg'" quick/loss.gp
shows quick/loss.svg sync 'loss, mean over ranks and seeds'
gnuplot -e "formats='svg'" -c "$scripts/loss.gp" quick/loss.csv alone
shows alone.svg sync
exit "$failed"
