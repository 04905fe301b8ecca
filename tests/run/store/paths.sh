# Every command creates the directories above its outputs, and uses a long path whole or refuses it.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
echo '{scenario: small.yaml, repeat: 2}' > w.yaml
cp "$PCS_SOURCE/tests/data/import/faults/right.csv" log.csv
call 0 run small.yaml -o result

# write_all CODE DIRECTORY: each command gets a new subdirectory of DIRECTORY.
write_all() {
    local n=0 file command
    while read -r file command; do
        n=$((n + 1))
        # shellcheck disable=SC2086 # a list of words
        call "$1" $command "$2/$n/b"
        if [ "$1" = 2 ]; then
            says err 'too long'
        elif [ ! -s "$2/$n/$file" ]; then
            fail "$command did not write $file"
        fi
    done << 'END'
b/summary.csv run small.yaml -o
b/platform.xml run small.yaml --dry-run -o
b-spread/summary.csv run small.yaml --platform aries --bracket -o
b/results.csv sweep w.yaml --keep-runs -o
b/cifar10.csv validate cifar10 --seeds 1 --set steps=40 --keep-runs -o
b report result -o
b report result --timeline
b/report.csv report result --plots
b platform flat --ranks 4 -o
b workload small.yaml --of delay --samples 80 -o
b workload import log.csv -o
b/compare.csv compare log.csv --rules solo --seeds 1 -o
END
}

# long_path BYTES
long_path() {
    printf "$(printf 'd%.0s' {1..99})/%.0s" {1..50} | head -c "$1"
}

write_all 0 'new/a b'
deep=$(long_path 3850)
write_all 0 "$deep"
grep -qF "$deep/12/b/compare.html" out || fail "compare does not print the whole path"
call 0 report "$deep/4/b/runs"
says out 'Means over 2 runs'
write_all 2 "$(long_path 4085)"
write_all 2 "$(long_path 4150)"
call 2 report "$(long_path 4150)"
says err 'too long'
mkdir -p "$(long_path 4090)"
call 2 report "$(long_path 4090)"
says err 'too long'
rm -r ddd*

# Directories that do not exist yet hide neither an input nor a collision.
call 2 workload import log.csv -o later/../log.csv
says err 'it is an input'
call 2 run result/scenario.yaml --set seed=2 --force -o later/../result
says err 'is an input'
call 2 platform flat --ranks 4 -o later/x --hostfile ./later//x
says err 'two outputs'
[ ! -e later ] || fail "a refused command created a directory"

# No compressed file outlives its run, and a compressed file of the user's is never removed.
gzip result/*.csv
gzip -k result/*.{yaml,xml,txt}
call 0 run small.yaml --set output.trace=summary --force -o result
equal "$(cd result && echo ./*)" './hosts.txt ./manifest.yaml ./platform.xml ./scenario.yaml ./summary.csv'
echo mine | gzip > result/training.csv.gz
call 2 run small.yaml --force -o result
equal "$(zcat result/training.csv.gz)" mine
gzip new/*/4/b/runs/*/*.csv
to_do 0 w.yaml --keep-runs -o 'new/a b/4/b'
exit "$failed"
