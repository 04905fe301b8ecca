# The fat tree link by link, for links that differ: what is taken from them is in the file, and with nothing
# taken it is SimGrid's own tree.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

# column NAME FOLDER: of the summary
column() {
    awk -F, -v name="$1" 'NR == 1 { for (i = 1; i <= NF; i++) if ($i == name) c = i; next }
        { print $c }' "$2/summary.csv"
}

# A run with nothing taken is the run on SimGrid's own tree.
cat > s.yaml << 'END'
ranks: 32
steps: 4
barrier: true
collective: {kind: solo, bytes: 1MiB}
platform: {model: fat-tree, leaf_hosts: 8, taper: 2}
workload: {delay: {distribution: uniform, low: 0s, high: 50us}}
END
call 0 run s.yaml --machine smpi -o own
call 0 run s.yaml --machine smpi -o links --set platform.background=leaf-up
for figure in latency_mean_s latency_p99_s sim_time_s; do
    echo "$figure $(column $figure own) $(column $figure links)" |
        awk '{ print; d = $3 / $2 - 1; exit !(d < 1e-6 && d > -1e-6) }' || fail "$figure"
done
# rates NAME: GB/s of such links
rates() {
    sed -n "s/.*<link id=\"$1-[0-9]*\" bandwidth=\"\([0-9]*\)000000Bps.*/\1/p" p.xml | awk '{ print $1 / 1e3 }'
}
tree="fat-tree --set platform.levels=3 --set platform.leaf_hosts=2 --set platform.pod_leaves=2 --ranks 8 -o p.xml"
call 0 platform $tree --set platform.background=pod-up --set platform.background_share=0.6 --describe
says out '^background +0.6 of the bandwidth of pod-up links'
[ "$(rates pod-up | sort | uniq -c | awk '{ print $1, $2 }')" = "8 5" ] || fail "pods: $(rates pod-up)"
[ "$(rates leaf-up | sort | uniq -c | awk '{ print $1, $2 }')" = "8 12.5" ] || fail "others"
call 0 platform $tree --set platform.background=leaf-up --set platform.background_share=0.6 --set platform.background_spread=0.1
cp p.xml once.xml
call 0 platform $tree --set platform.background=leaf-up --set platform.background_share=0.6 --set platform.background_spread=0.1 --set seed=1
cmp p.xml once.xml || fail "seeded"
[ "$(rates leaf-up | sort -u | wc -l)" = 8 ] || fail "drawn for each link"
call 0 platform $tree --set platform.background=leaf-up --set platform.background_share=0.6 --set platform.background_spread=0.1 --set seed=2
if cmp -s p.xml once.xml; then fail "another seed"; fi
call 0 platform $tree --set platform.reduced=pod-up --set platform.reduced_links=3 --set platform.reduced_to=0.2
[ "$(rates pod-up | grep -c '^2.5$')" = 3 ] || fail "reduced"
call 2 platform $tree --set platform.reduced=leaf-up --set platform.reduced_links=9 --set platform.reduced_to=0.5
says err 'reduced_links: 9 of 8 leaf-up links; expected at most 8'
exit $failed
