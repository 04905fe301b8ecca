# `pcollsim platform SCENARIO` and plain smpirun give the result of `pcollsim run --machine smpi`.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

# agrees NAME SCENARIO OPTIONS...
agrees() {
    call 0 platform "${@:2}" -o "$1.xml" --hostfile "$1.hosts"
    env -u TMPDIR smpirun -np "$(wc -l < "$1.hosts")" -no-privatize -platform "$1.xml" \
        -hostfile "$1.hosts" "$PCS_BUILD/pcollsim-rank" "${@:2}" -o "$1" > out 2> err ||
        fail "smpirun: $(tail -5 err)"
    lacks err 'pcollsim-rank: (warning|note)'
    call 0 run "${@:2}" --machine smpi -o "run-$1"
    same "$1" "run-$1"
}

cat > tree.yaml << 'END'
format: 1
ranks: 12
steps: 3
seed: 7
platform: {model: fat-tree, leaf_hosts: 4, taper: 2}
placement: random
collective: {kind: majority, bytes: 64KiB}
END
agrees tree tree.yaml
agrees reseeded tree.yaml --set seed=8
if cmp -s tree.hosts reseeded.hosts; then fail "the placement ignores the seed"; fi
agrees scaled tree.yaml --set platform.scale=4
agrees replicas tree.yaml --set replica_gpus=2 --set platform.ranks_per_node=4
agrees mpi tree.yaml --set collective.kind=mpi
equal "$(values mpi/summary.csv schedule)" rabenseifner
call 0 platform microbench --ranks 5 -o shipped.xml --hostfile shipped.hosts
equal "$(wc -l < shipped.hosts)" 5

call 2 platform tree.yaml --hostfile only.hosts
says err ' --output is missing'
call 2 platform tree.yaml -o tree.yaml
call 2 platform tree.yaml --check
says err 'tree.yaml is a scenario; expected a MODEL with --check'
call 2 platform small.yaml --set platform.file=tree.xml --set platform.hostfile=tree.hosts -o no.xml
says err 'give smpirun -platform /.*/tree.xml -hostfile /.*/tree.hosts$'
sed 's/taper/tapir/' tree.yaml > typo.yaml
call 2 platform typo.yaml -o no.xml
says err '^typo.yaml:5:44: .*tapir'
echo 'collective: {kind: sync' > broken.yaml
call 2 platform broken.yaml -o no.xml
says err '^broken.yaml:[0-9]+:[0-9]+: '
call 2 platform absent.yaml -o no.xml
says err '^absent.yaml: .*No such file'
call 0 platform <(cat tree.yaml) -o piped.xml
identical tree.xml piped.xml

# A measurement between groups is simulated between groups, also if the preset has only one.
call 0 platform daint-like --check
grep -A 2 'between groups' out > between-groups
for ranks in 16 5000; do
    call 0 platform cray-xc --ranks "$ranks" --check
    grep -A 2 'between groups' out | diff between-groups - || fail "$ranks ranks: another pair"
done
exit "$failed"
