# The commands that the engines build, with stand-ins for Slurm. test-cluster has the real ones.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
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
# The job is in a hidden partition of another cluster. The file busy makes one query fail.
if rm "$HERE/busy" 2> /dev/null; then exit 1; fi
if env | grep -q ^SQUEUE_; then exit 0; fi
case "$*" in *--all*--clusters=cluster*) cat "$HERE/queue" ;; esac
END
chmod +x bin/*
export HERE=$PWD PATH=$PWD/bin:$PATH

to_do 2 w.yaml -o "$folder" --set steps=3 --part 2/4
slurm=(w.yaml -o "$folder" --set steps=3 --engine slurm --account mine --time 10 --throttle 2 --memory 1GiB)
to_do 6 "${slurm[@]}"
for word in array=1-1,3-4%2 partition=p account=mine time=10 mem=1048576K; do
    says submitted "^--$word$"
done
touch busy
to_do 6 "${slurm[@]}"
says err 'job 42 is still working'
SQUEUE_PARTITION=other SQUEUE_STATES=PD to_do 6 "${slurm[@]}"
says err 'job 42 is still working'
for other in --set=ranks=3 --keep-runs --machine=smpi; do
    call 1 sweep "${slurm[@]}" "$other"
    says err 'job 42 is still working .* another sweep'
done
# The folder stores the submitted sweep, and none that was refused.
to_do 6 "$folder" --engine slurm
equal "$(grep -c ^--wrap submitted)" 1
for task in 1 3 4; do
    (cd "$folder" && sed -n 's/^--wrap=//p' ../submitted | SLURM_ARRAY_TASK_ID=$task sh)
done
identical reference/results.csv "$folder/results.csv"
to_do 0 "${slurm[@]}" --wait

# Each task gets the options that make a sweep of a scenario.
rm submitted
varied=(small.yaml --vary 'collective.kind=sync, solo' --repeat 2)
to_do 4 "${varied[@]}" -o varied-here
to_do 4 "${varied[@]}" -o varied --engine slurm
sed -n 's/^--wrap=//p' submitted | SLURM_ARRAY_TASK_ID=1 sh
identical varied-here/results.csv varied/results.csv

# Tiny runs share a job, and long ones do not. Two commands at once submit one job.
echo '{format: 1, scenario: small.yaml, repeat: 3000}' > many.yaml
rm submitted
"$pcollsim" sweep many.yaml -o tiny --engine slurm 2> first &
to_do 3000 many.yaml -o tiny --engine slurm
wait $!
sed -i s/3000/6/ many.yaml
to_do 6 many.yaml -o long --engine slurm --set={ranks=4096,steps=10000}
equal "$(grep ^--array submitted | xargs)" '--array=1-1 --array=1-6'

# --wait outlasts a query that fails. This job has ended when sbatch returns.
cat > bin/sbatch << 'END'
#!/bin/sh
printf '%s\n' "$@" | sed -n 's/^--wrap=//p' | SLURM_ARRAY_TASK_ID=1 sh
touch "$HERE/busy"
echo 43
END
to_do 6 many.yaml -o waited --engine slurm --wait
says err 'the results are in waited/results.csv'

printf '#!/bin/sh\necho invalid partition >&2\nexit 1\n' > bin/sbatch
call 1 sweep w.yaml -o refused --engine slurm
says err 'invalid partition'
call 2 sweep w.yaml -o none --partition p
equal "$(find . -name bad)" ''
exit "$failed"
