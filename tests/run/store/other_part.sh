# A sweep starts although another part finishes in the same folder at that moment.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
echo '{scenario: small.yaml, repeat: 4}' > w.yaml
to_do 4 w.yaml -o reference
call 0 sweep w.yaml -o vanishes --part 1/2
mkdir appears
cp reference/results.csv appears/results.csv.appears
touch vanishes/sweep-pending.vanishes

for folder in appears vanishes; do
    LD_LIBRARY_PATH=$PCS_BUILD/tests/run/store LD_PRELOAD=libother_part.so \
        call 0 sweep w.yaml -o $folder
    equal "$(find $folder -name "*.$folder")" ''
    identical reference/results.csv $folder/results.csv
done
exit "$failed"
