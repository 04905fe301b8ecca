# Every file of a sweep folder that another host can replace is opened again after ESTALE.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
echo '{scenario: small.yaml, vary: {ranks: [2, 4]}, repeat: 2}' > w.yaml
to_do 4 w.yaml -o finished
sed -i '1s/$/,mine/; 2,$s/$/,kept/' finished/results.csv
call 0 report finished --format wide -o reference.csv
cp -r finished half
call 0 sweep w.yaml -o half --set steps=3 --part 1/2
cp -r half resumed
call 0 sweep resumed

# stale FILE ARGUMENTS...
stale() {
    rm -f attempts
    PCS_STALE=$1 PCS_STALE_LOG=attempts LD_LIBRARY_PATH=$PCS_BUILD/tests/run/store \
        LD_PRELOAD=libstale_files.so call 0 "${@:2}"
    [ -s attempts ] || fail "$1 was not read"
}

for file in results.csv sweep.yaml sweep-clusters; do
    rm -rf copy && cp -r finished copy
    stale $file sweep copy
    diff -r finished copy || fail "a stale $file changed the folder"
done
for file in results.csv sweep-clusters failed.csv; do
    stale $file report finished --format wide
    identical reference.csv out
done
for file in sweep-pending results.csv sweep.yaml; do
    rm -rf copy && cp -r half copy
    stale $file sweep w.yaml -o copy --set steps=3 --part 2/2
    lacks err 'will not record'
    identical resumed/results.csv copy/results.csv
done
exit "$failed"
