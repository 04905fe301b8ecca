# What works with one thread under ulimit -v or -d works with many, and gives the same bytes.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

can_limit_addresses || exit 0

# limited FLAG MIB ARGUMENT...
limited() {
    (ulimit -s 8192 "$1" $(($2 * 1024)) && exec "$pcollsim" "${@:3}") > out 2> err ||
        fail "$*: $(head -n 2 err)"
}

# check FLAG MIB RANKS RUNS OPTION...
check() {
    echo "{scenario: small.yaml, set: {ranks: $3, steps: 2, barrier: false}, repeat: $4}" > w.yaml
    rm -rf 1 32
    for jobs in 1 32; do limited "$1" "$2" sweep w.yaml -q -o "$jobs" -j "$jobs" "${@:5}"; done
    cmp -s 1/results.csv 32/results.csv || fail "$*: the results differ"
}
for flag in -v -d; do
    check "$flag" 2000 256 32
    check "$flag" 300 256 32 --time-limit 1000s
    check "$flag" 250 1024 3 --machine rounds
    limited "$flag" 1000 run small.yaml --platform aries --set={ranks=1024,steps=2} --bracket
    check "$flag" 570 1024 4
done
# The ulimit also holds beside a smaller limit, which counts only resident memory.
check -v 1000 1024 3 --memory 100MiB
PCOLLSIM_MEMORY=500MiB check -v 1000 1024 3
exit "$failed"
