# Solo runs on 100,000 ranks in 4 GiB of address space, and takes about 5 kB for each.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

cat > job.yaml << 'END'
ranks: 100000
steps: 2
platform: {preset: edr-fat-tree, levels: 3}
collective: {kind: solo, bytes: 16MiB}
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.45}}
output: {trace: summary}
END
(ulimit -v $((4 << 20)) && exec "$pcollsim" run job.yaml -q -o large --force) > out 2> err ||
    fail "$(cat err)"
bytes=$(awk '$1 == "memory_bytes:" { print $2 }' large/manifest.yaml)
[ "$bytes" -le $((100000 * 5000)) ] || fail "it took $bytes bytes"
exit "$failed"
