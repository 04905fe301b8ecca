# Neither `run --force` nor `sweep` destroys a file of the user's.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

call 0 run small.yaml -o result
mkdir result/plots
echo mine | tee result/notes.txt result/.hidden result/run.log > result/plots/a.svg
ln -s nowhere result/link
gzip result/steps.csv
call 0 run small.yaml -o result --force --set output.trace=summary
equal "$(cat result/{notes.txt,.hidden,run.log,plots/a.svg} | xargs)" 'mine mine mine mine'
equal "$(readlink result/link)" nowhere
equal "$(echo result/*.csv* result*)" 'result/summary.csv result'

# A foreign file with the name of a result file.
echo mine > result/training.csv
call 2 run small.yaml -o result --force
says err 'result/training.csv has the name of a result file'
rm result/training.csv
mkdir project
echo 'kind: Deployment' > project/manifest.yaml
call 2 run small.yaml -o project --force
says project/manifest.yaml Deployment

# Inputs inside the folder.
call 0 run result/scenario.yaml -o result --force
call 2 run result/scenario.yaml -o result --force --set seed=2
echo '# my comment' >> result/scenario.yaml
call 2 run result/scenario.yaml -o result --force
call 2 run result/scenario.yaml -o result --force --dry-run
says result/scenario.yaml 'my comment'
call 2 run small.yaml -o result --force \
    --set 'platform={file: result/platform.xml, hostfile: result/hosts.txt}'
says err 'result/platform.xml is an input of this run'

# A run was killed just after it had exchanged the folders.
mkdir -p result.tmp-run/run-abcdef/result
mv result/notes.txt result.tmp-run/run-abcdef/result
call 0 run small.yaml -o result --force
equal "$(cat result/notes.txt) $(echo result*)" 'mine result'

for release in 0.1.0 1.0.0; do
    cp -r "$PCS_SOURCE/tests/releases/$release/results/train" "old-$release"
    call 0 run small.yaml -o "old-$release" --force
done

echo 'scenario: small.yaml' > w.yaml
for name in results.csv failed.csv lock sweep-pending; do
    mkdir "with-$name"
    echo 'model,run_id,accuracy' > "with-$name/$name"
    call 2 sweep w.yaml -o "with-$name"
    equal "$(cat "with-$name/$name")" model,run_id,accuracy
done

# Text from the sweep file does not become a spreadsheet formula.
printf 'name,elements\na,16\n' > '=1+1.csv'
echo 'vary: {collective.layers: [=1+1.csv]}' >> w.yaml
call 0 sweep w.yaml -o formula
says formula/results.csv "^\"?'=1"
exit "$failed"
