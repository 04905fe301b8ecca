# An installed examples/smpirun runs as its comments say, with other ranks and delays.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
cmake --install "$PCS_BUILD" --prefix "$PWD/prefix" > out
PATH=$PWD/prefix/bin:$PATH
cp -r "$(pcollsim --data)/examples/smpirun" copy
cd copy || exit

sed -i 's/^ranks: 32/ranks: 6/; s/-np 32/-np 6/; s/lognormal, [^}]*/exponential, mean: 20ms/' ./*.yaml
for file in *.yaml; do
    sed -n 's/^#   //p' "$file" > commands
    { sed -n '/^pcollsim platform/p' commands && sed '/^pcollsim platform/d' commands; } > ordered
    bash -e ordered > out 2> err
    lacks err 'warning|note:'
    lacks out Caveat
done
for kind in solo majority; do
    equal "$(values $kind/summary.csv ranks)" 6
    lacks $kind/scenario.yaml '\.xml'
done
equal "$(wc -l < networks/results.csv)" 25

# The same two files serve every seed.
for seed in 2 3; do
    smpirun -np 6 -no-privatize -platform aries.xml -hostfile aries.hosts --log=root.thres:warning \
        "$(pcollsim --rank-program)" solo-aries.yaml --set seed=$seed -o solo-$seed > out 2> err
    lacks err 'warning|note:'
done
call 0 report solo solo-2 solo-3 --format wide -o seeds.csv
equal "$(values seeds.csv kind)" solo

sh loop.sh > out 2> err
says out '^solo .* [0-9.]+ to [0-9.]+$'
equal "$(values loop/results.csv kind)" 'sync majority solo'
equal "$(values loop/solo/summary.csv throughput_job)" "$(values solo/summary.csv throughput_job)"
test -s loop/plots/tradeoff.png
