# The commands that the engines build, with stand-ins for Slurm. tests/cluster has the real ones.
# shellcheck source=tests/store/common.sh
. "$PCS_SOURCE/tests/store/common.sh"
echo '{format: 1, scenario: small.yaml, repeat: 8, slurm: {partition: p, account: a, chunk: 2}}' > w.yaml
to_do 8 w.yaml -o reference --set steps=3
folder="a \$(touch bad) 'b' {} %j"

mkdir bin
cat > bin/sbatch << 'END'
#!/bin/sh
printf '%s\n' "$@" >> "$HERE/submitted"
echo 'sbatch: 1 warning' >&2
echo 42 > "$HERE/queue"
echo '42;cluster'
END
cat > bin/squeue << 'END'
#!/bin/sh
cat "$HERE/queue"
END
chmod +x bin/*
export HERE=$PWD PATH=$PWD/bin:$PATH

to_do 2 w.yaml -o "$folder" --set steps=3 --part 2/4
slurm=(w.yaml -o "$folder" --set steps=3 --engine slurm --account mine --time 10 --throttle 2 --memory 1GiB)
to_do 6 "${slurm[@]}"
for word in array=1-1,3-4%2 partition=p account=mine time=10 mem=1048576K; do
    says submitted "^--$word$"
done
to_do 6 "${slurm[@]}"
says err 'job 42 is still working'
equal "$(grep -c ^--wrap submitted)" 1
for task in 1 3 4; do
    (cd "$folder" && sed -n 's/^--wrap=//p' ../submitted | SLURM_ARRAY_TASK_ID=$task sh)
done
identical reference/results.csv "$folder/results.csv"
to_do 0 "${slurm[@]}" --wait

printf '#!/bin/sh\necho invalid partition >&2\nexit 1\n' > bin/sbatch
call 1 sweep w.yaml -o refused --engine slurm
says err 'invalid partition'
call 2 sweep w.yaml -o none --partition p
call 2 sweep w.yaml -o none --engine hosts

if command -v parallel > /dev/null; then
    echo : > hosts # GNU parallel's name for this computer, without ssh
    to_do 8 w.yaml -o "$folder 2" --set steps=3 --engine hosts --hosts hosts
    identical reference/results.csv "$folder 2/results.csv"
fi
equal "$(find . -name bad)" ''
exit "$failed"
