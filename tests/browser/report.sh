# Pages of reports in a real browser: one run, several kinds, and a sweep. Names of folders are markup.
set -eu
. "$PCS_SOURCE/tests/browser/needs.sh"
markup='<img src=x onerror=alert(1)>&amp;'
small_scenario
for kind in solo majority sync; do
    call 0 run small.yaml --set steps=20 --set collective.kind=$kind -o "$kind$markup"
done
cat > sweep.yaml << 'END'
scenario: small.yaml
vary: {ranks: [4, 8], collective.kind: [sync, solo]}
repeat: 2
END
call 0 sweep sweep.yaml -o "$markup"
call 0 report "solo$markup" --format html -o one.html
call 0 report {solo,majority,sync}"$markup" --format html -o kinds.html
call 0 report "$markup" --format html -o sweep.html
call 0 run small.yaml --set output.messages=true --set collective.bytes=1MB \
    --set 'platform={model: fat-tree, leaf_hosts: 4, taper: 4}' -o "congested$markup"
call 0 report "congested$markup" --format html -o congested.html
call 0 run small.yaml --set output.messages=true --set collective.bytes=1GB \
    --set 'platform={model: fat-tree, leaf_hosts: 4, taper: 4}' \
    --set 'workload.compute={distribution: lognormal, median: 90000s, sigma: 0.2}' -o days
call 0 report days --format html -o days.html
[ $failed = 0 ] || exit 1
exec /usr/bin/python3 "$PCS_SOURCE/tests/browser/pages.py" \
    one.html '^Ranks wait and communicate for [\d.]+.%' 'solo\s+1\s+[\d.]+.us' \
    congested.html '^Ranks wait' 'solo\s+1\s+[\d.]+.[mu]s' \
    kinds.html '^Calls are [\d.]+ times as fast with \w+ as with sync' 'majority\s+1\s+[\d.]+.us' \
    sweep.html '^Calls are [\d.]+ to [\d.]+ times as fast with solo as with sync' 'solo, ranks=8\s+2\s+[\d.]+.us' \
    -- days.html
