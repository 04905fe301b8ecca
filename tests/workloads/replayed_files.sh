# A scenario replays compute times and gradients from files, and tells what is wrong with them.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

cat > job.yaml << 'END'
ranks: 4
steps: 8
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.3}}
collective: {kind: topka, elements: 1000}
gradients: {file: gradients.csv}
END

# run CODE [KEY=VALUE...]: the result goes to the directory "result".
run() {
    local settings=("${@:2}")
    call "$1" run job.yaml -q --force -o result "${settings[@]/#/--set=}"
}

# The order of the rows, the separator and the line ends do not matter.
printf 'step,rank,index,value\n0,0,1,1.5\n0,1,2,-2\n' > gradients.csv
run 0
mv result sorted
printf 'step;rank;index;value\r\n0;1;2;-2\r\n0;0;1;1.5\r\n' > gradients.csv
run 0
same sorted result

# The importer's warnings about a log reach the user.
printf 'rank,step,seconds\n0,0,0.1\n1,0,0.2\n3,0,0.3\n' > gap.csv
run 0 'workload.compute={distribution: trace, file: gap.csv}'
says err 'gap\.csv: warning: .*2'

run 2 gradients.skew=2
says err 'gradients\.skew does not apply; .*no gradients\.file'
printf '0,0,5,1.512\n0,1,5,-2.125\n' > gradients.csv
run 0
printf '0,0,5,1\n0,0,1000,1\n' > gradients.csv
run 2
says err 'gradients\.csv:2:5: index is "1000", expected an index below'
printf '0,0,5,1\n0,0,5,2\n' > gradients.csv
run 2
says err 'gradients\.csv:[12]: the same step, rank and index'
exit "$failed"
