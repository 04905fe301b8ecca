# Each schedule smpi-NAME is either refused, or gives exact sums, for awkward jobs too.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
printf 'format: 1\nranks: 8\nsteps: 2\ncollective: {kind: mpi, elements: 8, type: int64}\n' > job.yaml
call 0 info collective.schedule
schedules=$(grep -Eo 'smpi-[a-z0-9_]+' out | sort -u)
equal "$(wc -w <<< "$schedules")" 20

for schedule in $schedules; do
    accepted=0
    for job in 1:1:5 2:1:1 3:1:4097 6:1:70000 6:2:4800 6:3:12288 8:1:7 8:1:24 8:4:8192 13:4:13 16:3:4800; do
        IFS=: read -r ranks sharing elements <<< "$job"
        set -- job.yaml --set "collective.schedule=$schedule" --set "ranks=$ranks" \
            --set "platform.ranks_per_node=$sharing" --set "collective.elements=$elements" --force
        code=0
        "$pcollsim" run "$@" -o result > out 2> err || code=$?
        if [ $code != 0 ]; then
            equal "$schedule $job $code" "$schedule $job 2"
            says err 'collective.schedule: .*; expected '
            continue
        fi
        accepted=$((accepted + 1))
        PCOLLSIM_RANK="$PCS_BUILD/tests/machine/mpi/allreduce_sums" call 0 run "$@" --dry-run
        (cd result && SUMS_ONLY=$elements bash ../out > ../sums.log 2>&1) || fail "smpirun"
        equal "$schedule $job $(head -5 sums.log)" "$schedule $job sums are right"
    done
    [ $accepted -ge 2 ] || fail "$schedule ran only $accepted jobs"
done
exit "$failed"
