# A sweep as an array of jobs of a real Slurm, started for this test: the same bytes as here.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
. "$PCS_SOURCE/tests/sweep/slurm_here.sh"
rm -rf ./*
small_scenario
cat > sweep.yaml << 'END'
scenario: small.yaml
vary: {collective.bytes: [1KiB, 2KiB, 4KiB]}
repeat: 4
END
call 0 sweep sweep.yaml -o here
slurm_start

# The line of the documents, but for the processors, of which there may be fewer.
export PATH="$PCS_BUILD:$PATH"
line=$(grep '^sbatch ' "$PCS_SOURCE/docs/guides/sweeps.md" | sed 's/ -c 4 / -c 1 --wait /')
eval "$line" > out 2> err || fail "sbatch: $(cat err slurm-*.out)"
cmp here/results.csv DIR/results.csv || fail "Slurm gives other bytes"
[ "$(ls DIR/rows-* | wc -l)" = 8 ] || fail "not 8 parts: $(ls DIR)"

call 0 sweep sweep.yaml -o "it's 100%" --engine slurm --partition test --time 10 --throttle 2 \
    --chunk 4 --memory 256MiB --wait
cmp here/results.csv "it's 100%/results.csv" || fail "--engine slurm gives other bytes"
exit $failed
