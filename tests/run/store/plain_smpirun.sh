# Plain smpirun from an installed copy: the result names the platform that was really simulated.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
mkdir -p prefix/{bin,libexec/pcollsim,share}
cp "$pcollsim" prefix/bin
cp "$PCS_BUILD"/pcollsim-rank{,.so} prefix/libexec/pcollsim
ln -s "$("$pcollsim" --data)" prefix/share/pcollsim
pcollsim=$PWD/prefix/bin/pcollsim

# by_hand PLATFORM HOSTFILE ARGUMENTS...
by_hand() {
    env -u TMPDIR smpirun -np 8 -no-privatize -platform "$1" ${2:+-hostfile "$2"} \
        "$("$pcollsim" --rank-program)" "${@:3}" > out 2> err || fail "smpirun: $(cat err)"
}

for platform in model=aries model=fat-tree preset=edr-fat-tree; do
    name=${platform#*=}
    call 0 platform "$name" --ranks 8 -o "$name.xml" --hostfile "$name.hosts"
    by_hand "$name.xml" "$name.hosts" small.yaml --set "platform.$platform" -o "$name"
    lacks err 'pcollsim-rank: warning'
    equal "$(values "$name/summary.csv" network)" "$name"
    call 0 run small.yaml --set "platform.$platform" --machine smpi -o "run-$name"
    same "$name" "run-$name"
done
by_hand aries.xml aries.hosts microbench --set ranks=8 --set steps=2 -o shipped
says shipped/scenario.yaml '^name: microbench'

# The platform file of an older release is the scenario's too, and kind mpi keeps its times.
old=$PCS_SOURCE/tests/releases/1.1.0/results/in-order/platform.xml
lacks "$old" smpi/allreduce
call 0 platform aries --ranks 4 -o today.xml --hostfile today.hosts
cp "$old" old.xml
for file in old today; do
    smpirun -np 4 -no-privatize -platform $file.xml -hostfile today.hosts --cfg=smpi/allreduce:lr \
        "$("$pcollsim" --rank-program)" small.yaml --set ranks=4 --set collective.kind=mpi \
        --set collective.schedule=ring -o $file > out 2> err || fail "smpirun: $(cat err)"
    lacks err 'pcollsim-rank: warning'
done
same old today

# differs WHAT FOLDER: the run warned, and its stored scenario reproduces it.
differs() {
    says err "warning: the $1 .*differs from the scenario's"
    lacks "$2/scenario.yaml" 'model: '
    call 0 run "$2/scenario.yaml" -o "again-$2"
    same "$2" "again-$2"
}
by_hand aries.xml aries.hosts small.yaml --set platform.model=fat-tree -o mixed
differs platform mixed
says mixed/scenario.yaml 'file: .*/aries.xml"$'
equal "$(values mixed/summary.csv network)" aries.xml
identical aries.xml mixed/platform.xml
sed 's/value="ompi_bruck"/value="ompi"/' aries.xml > edited.xml
by_hand edited.xml aries.hosts small.yaml -o edited
differs platform edited
printf 'nid0:4\nnid1:4\n' > packed.hosts
by_hand aries.xml packed.hosts small.yaml -o packed
lacks err 'depends on the seed'
differs placement packed
call 0 platform small.yaml --set placement=random -o first.xml --hostfile first.hosts
by_hand first.xml first.hosts small.yaml --set placement=random --set seed=2 -o reseeded
says err 'depends on the seed, .*pcollsim platform SCENARIO --set seed=N'
call 0 platform small.yaml --set placement=random --set seed=2 -o own.xml --hostfile own.hosts
by_hand own.xml own.hosts small.yaml --set placement=random --set seed=2 -o rewritten
lacks err 'pcollsim-rank: (warning|note)'
by_hand fat-tree.xml '' small.yaml -o unplaced
differs platform unplaced
exit "$failed"
