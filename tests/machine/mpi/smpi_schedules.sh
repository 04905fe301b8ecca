# Kind mpi runs the allreduce of SMPI that is selected, and the result names it.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
printf 'format: 1\nranks: 8\nsteps: 2\ncollective: {kind: mpi, bytes: 1MiB}\n' > job.yaml
call 0 platform aries --ranks 8 -o net.xml --hostfile net.hosts

# by_hand FOLDER WORDS...
by_hand() {
    env -u TMPDIR smpirun -np 8 -no-privatize -platform net.xml -hostfile net.hosts \
        --log=root.thres:warning "$PCS_BUILD/pcollsim-rank" job.yaml "${@:2}" -o "$1" > out 2> err
}
latency() {
    values "$1/summary.csv" latency_mean_s
}

for name in ompi default rab_rdb; do
    call 0 run job.yaml --set collective.schedule=smpi-$name -o $name
    equal "$(values $name/summary.csv schedule)" smpi-$name
done
call 0 run job.yaml -o auto
equal "$(values auto/summary.csv schedule)" rabenseifner
equal "$(latency auto)" "$(latency rab_rdb)"
near "$(latency default) > 2 * $(latency ompi)" 1 0

# With `auto`, the algorithm of the platform file or of the command line runs.
by_hand of-file || fail "smpirun: $(cat err)"
says err 'note: .* collective.schedule: smpi-ompi; .* would select rab_rdb$'
same ompi of-file
by_hand of-option --cfg=smpi/display-timing:no,smpi/allreduce:default || fail "smpirun: $(cat err)"
same default of-option
by_hand implied --cfg=smpi/allreduce:rab_rdb || fail "smpirun: $(cat err)"
same auto implied

# refused PATTERN WORDS...
refused() {
    if by_hand never "${@:2}"; then fail "accepted: ${*:2}"; fi
    says err "$1"
}
refused 'but ompi is selected; give smpirun --cfg=smpi/allreduce:lr$' --set collective.schedule=ring
refused 'automatic.: not available for kind mpi; expected ompi, .* or smp_rsag_rab$' \
    --cfg=smpi/allreduce:automatic
refused 'would skip some elements' --cfg=smpi/allreduce:smp_rsag --set collective.elements=49
sed -i /smpi.allreduce/d net.xml
refused 'but none is selected; give smpirun --cfg=smpi/allreduce:rab_rdb$'
by_hand of-selector --cfg=smpi/coll-selector:ompi || fail "smpirun: $(cat err)"
equal "$(values of-selector/summary.csv schedule)" smpi-ompi

# misfit PATTERN NAME SETTING [SETTING]
misfit() {
    call 2 run job.yaml --set "collective.schedule=smpi-$2" --set "$3" --set "${4:-seed=1}" -o never
    says err "collective.schedule: .*$1"
}
misfit 'unknown; expected recursive-doubling, .*smpi-ompi, .* or smpi-smp_rsag_rab$' omp seed=1
misfit 'only kind mpi' ompi collective.kind=sync
misfit 'empty vector' ompi collective.bytes=0
misfit 'no platform.scale' ompi platform.scale=2
misfit 'power of two' rab1 ranks=6
misfit 'as many elements as ranks' lr collective.elements=7
misfit 'twice the ranks' smp_rsag_rab collective.elements=24
misfit 'a multiple of 4096' smp_binomial_pipeline collective.elements=4800
misfit 'on each host; expected a power of two, not 3' smp_rdb ranks=6 platform.ranks_per_node=3
exit "$failed"
