# Kind mpi with each schedule: SMPI's algorithm for it must give exact sums for odd numbers of ranks and
# few elements, and the rank program must come to its end with it.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

cat > mpi.yaml << 'END'
ranks: 12
steps: 2
collective: {kind: mpi, elements: 100, type: int64, payload: real}
END
call 0 run mpi.yaml --dry-run
says out ' --cfg=smpi/allreduce:rdb '
call 0 run mpi.yaml --dry-run --set collective.kind=sync
if grep -q smpi/allreduce out; then fail "sync is not SMPI's allreduce"; fi
call 0 run mpi.yaml --dry-run --set collective.schedule=auto --set collective.bytes=1MiB
says out ' --cfg=smpi/allreduce:rab_rdb '

# A phantom vector reserves twice its size, and SMPI's algorithms reserve more.
! can_limit_addresses || for limit in 800000 1400000; do (
    ulimit -v $limit
    call 1 run mpi.yaml --set ranks=2 -o limited \
        --set 'collective={kind: mpi, schedule: recursive-doubling, bytes: 500MB}'
    says err 'out of memory under the limit of [0-9.]+ GB \(ulimit -v\)'
    exit $failed
) || failed=1; done

counts=(1 2 3 12 16 33)
[ -z "${PCS_QUICK:-}" ] || counts=(3)
for ranks in "${counts[@]}"; do
    for schedule in recursive-doubling rabenseifner ring; do
        echo "== $ranks $schedule"
        set="--set ranks=$ranks --set collective.schedule=$schedule"
        # The ring is refused below one element a rank.
        least=0
        [ $schedule != ring ] || [ $ranks = 1 ] || least=$ranks
        PCOLLSIM_RANK="$PCS_BUILD/tests/machine/mpi/allreduce_sums" \
            call 0 run mpi.yaml $set --dry-run -o sums
        (cd sums && SUMS_LEAST=$least bash ../out > ../sums.log 2>&1) || fail "smpirun"
        [ "$(cat sums.log)" = 'sums are right' ] || fail "$ranks $schedule: $(head -5 sums.log)"
        rm -r sums
        call 0 run mpi.yaml $set --set collective.elements=$least -o result
        rm -r result
    done
done
exit $failed
