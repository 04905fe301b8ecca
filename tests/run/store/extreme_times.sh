# report opens results whose times are extreme.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

# Calls of microseconds on a clock at thousands of seconds.
echo '{format: 1, ranks: 4, steps: 2000, platform: {preset: h100-ndr},
    collective: {kind: solo, bytes: 1MB, buckets: 4, overlap: true},
    workload: {compute: {distribution: lognormal, median: 1s, sigma: 0.2}}}' > long.yaml
call 0 run long.yaml --machine rounds -o long
call 0 report long

# Steps that take no time.
for kind in local-sgd sync; do
    call 0 run small.yaml --set={barrier=false,steps=64,'workload={}',collective.kind=$kind} -o "both/$kind"
done
for operand in both/local-sgd both; do
    call 0 report "$operand" --format html
    lacks out '\b(inf|nan)\b'
done
exit "$failed"
