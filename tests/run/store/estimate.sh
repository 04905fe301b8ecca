# The traffic of a run lies within the bounds of --estimate, which are exact for blocking kinds.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

# check KEY=VALUE...
check() {
    call 0 run small.yaml "${@/#/--set=}" -o result --force
    call 0 run small.yaml "${@/#/--set=}" --estimate
    for column in messages bytes_sent; do
        actual=$(values result/summary.csv $column)
        awk -v name="${column%_sent}:" -v actual="$actual" \
            '$1 == name { good = $2 <= actual && actual <= $NF } END { exit !good }' out ||
            fail "$*: $column is $actual, estimated $(tail -2 out)"
    done
}
for schedule in ring rabenseifner recursive-doubling two-level; do
    check ranks=12 platform.ranks_per_node=4 collective.{kind=sync,buckets=3,schedule=$schedule}
    lacks out ' to '
done
check collective.kind=sync platform.scale=4
check collective.kind=sync replica_gpus=4
check steps=8 collective.{kind=local-sgd,every=4}
check ranks=7 collective.{buckets=4,sync_period=2,flush=true}
check collective.{kind=quorum,arrivals=6,grace=10us}
check collective.kind=pipe-sgd barrier=false
check ranks=1
call 0 run small.yaml --set={ranks=128,barrier=false,collective.{kind=parameter-server,servers=128}} --estimate
says err 'quadratic'
call 0 run small.yaml --set={ranks=1024,barrier=false,collective.{kind=parameter-server,servers=64}} --estimate
lacks err 'quadratic'
call 0 run small.yaml --set collective.kind=mpi --estimate
says out '^messages: not known'
exit "$failed"
