# The rounds of rounds.c under SMPI, whose smpirun exits with 0 whatever has happened.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
for ranks in 1 2 5 8; do
    "$PCS_BUILD/pcollsim" platform flat --ranks $ranks -o p$ranks.xml
    "$PCS_SMPIRUN" -np $ranks -no-privatize -platform p$ranks.xml --cfg=smpi/simulate-computation:no \
        --log=root.thres:warning "$PCS_BUILD/tests/machine/mpi/rounds-smpi" > out 2>&1 || { cat out; fail "$ranks ranks"; }
    says out '^all sums right, each round once$'
done
exit $failed
