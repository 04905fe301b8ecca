# Sourced by the tests of packages, after common.sh. It moves them out of the checkout, because a
# relative path could find missing files there. The new directory is kept after a failure.
outside=$(mktemp -d)
trap 'if [ $? = 0 ]; then rm -rf "$outside"; else echo "The files are in $outside."; fi' EXIT
mv small.yaml "$outside"
cd -P "$outside" || exit 1
unset PCOLLSIM_DATA PYTHONPATH

# main_job PREFIX MACHINE: $pcollsim runs the README's job with the data below PREFIX, and gives the
# build's results. MACHINE is smpi, or built-in for a package without SimGrid.
main_job() {
    local file
    call 0 --data
    equal "$(cat out)" "$1/share/pcollsim"
    cp -r "$(cat out)/examples/smpirun" experiment
    cd experiment || exit 1

    call 0 run solo-aries.yaml -o built-in
    if [ "$2" = smpi ]; then
        call 0 --rank-program
        equal "$(cat out)" "$1/libexec/pcollsim/pcollsim-rank"
        "$PCS_SMPIRUN" -np 32 -platform aries.xml -hostfile aries.hosts --log=root.thres:warning \
            "$1/libexec/pcollsim/pcollsim-rank" solo-aries.yaml -o smpi > out 2> err || fail smpirun
    else
        call 1 --rank-program
        says err SimGrid
    fi
    call 0 report "$2"
    says out "$(grep -m 1 '^Throughput: ' "$PCS_SOURCE/README.md" || echo "the README's throughput")"

    call 0 sweep networks.yaml -o networks
    call 0 report networks --plots plots
    pcollsim=$PCS_BUILD/pcollsim call 0 sweep networks.yaml -o expected
    pcollsim=$PCS_BUILD/pcollsim call 0 report expected --plots expected-plots
    identical networks/results.csv expected/results.csv
    for file in expected-plots/*.{png,svg}; do
        [ -s "plots/${file##*/}" ] || fail "the plot ${file##*/} is missing"
    done
    cd ..
}
