# The rounds machine through the command line, and the limit on address space.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
cat > job.yaml << 'END'
format: 1
ranks: 16
steps: 24
platform: {preset: h100-ndr}
collective: {kind: quorum, arrivals: 50%, layers: resnet50, overlap: true}
workload: {compute: {distribution: lognormal, median: 100ms, sigma: 0.4}}
END

# report checks the order of the rows, and recomputes the summary from them.
for setting in seed=2 ranks=1 steps=1 replica_gpus=8 collective.flush=true \
    collective.kind=backup-workers 'collective={kind: local-sgd, bytes: 0}' \
    'collective={kind: hierarchical-sgd, levels: 2x4/8xall, bytes: 1MB}'; do
    call 0 run job.yaml --machine rounds --set "$setting" -o result --force
    says result/manifest.yaml '^machine: rounds'
    call 0 report result --detail
done

call 0 run job.yaml --machine rounds -o result --force -q
grep -q warning err && fail 'a valid run got a warning'
call 0 run job.yaml --machine rounds --set workload.compute.median=10us -o result --force
says err 'warning: .* may be inaccurate, because'
says err 'built-in, which simulates about [0-9]* messages in less than 1 s of processor time\.$'
call 0 report result
tr '\n' ' ' < out | grep -q 'try a few steps first' || fail 'the report proposes no shorter check'

for setting in barrier=true costs.progress=shared collective.model_sync_period=4 \
    'collective={kind: wagma, group: 4, bytes: 1MB}' 'collective={kind: oktopk, bytes: 1MB}' \
    'workload.delay={distribution: noise, period: 10ms, duration: 1ms}'; do
    call 2 run job.yaml --machine rounds --set "$setting" -o refused
    says err 'does not cover .*, because .*--machine built-in'
    [ ! -e refused ] || fail "$setting left a result"
done
call 2 run job.yaml --machine rounds --set ranks=1000000 --set steps=10000000 -o refused
says err 'GiB'

ulimit -v 1000000
"$PCS_BUILD/pcollsim" run bench --set ranks=4096 --set steps=2 -o fits -q ||
    fail "the ranks reserve stacks"
"$PCS_BUILD/pcollsim" run job.yaml --set ranks=4096 --set steps=2 -o refused \
    --set 'collective={kind: parameter-server, bytes: 8}' 2> err && fail "ran without stacks"
says err 'ulimit -v'
exit "$failed"
