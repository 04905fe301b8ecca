# A run is repeated when the contents of any of its data files change, and only then.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

printf 'rank,step,compute_s\n0,0,1\n1,0,1\n' | tee trace.csv > nested.csv
cp "$PCS_SOURCE/workloads/data/lstm_ucf101_batch_ms_hist.csv" histogram.csv
printf 'name,elements\na,16\nb,48\n' > layers.csv
printf 'nid0\nnid1\n' > placement.txt
printf 'a\nb\n' > hosts.txt
echo '0 1e9' > profile.txt
cat > platform.xml << 'END'
<?xml version='1.0'?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<platform version="4.1"><zone id="z" routing="Full">
  <host id="a" speed="1Gf"/><host id="b" speed="1Gf"/>
  <link id="l" bandwidth="1GBps" latency="1us" bandwidth_file="profile.txt"/>
  <route src="a" dst="b"><link_ctn id="l"/></route>
</zone></platform>
END

# repeats FILE EDIT SETTINGS: after the sed script EDIT, the sweep equals a new one.
repeats() {
    echo "{scenario: small.yaml, set: {ranks: 2, $3}}" > w.yaml
    call 0 sweep w.yaml -o sweep
    touch "$1"
    to_do 0 w.yaml -o sweep
    sed -i "$2" "$1"
    to_do 1 w.yaml -o sweep
    says err 'data files of 1 stored runs have changed'
    to_do 1 w.yaml -o "new-$1"
    identical sweep/results.csv "new-$1/results.csv"
}
own='platform: {file: platform.xml, hostfile: hosts.txt}'
repeats platform.xml s/1us/9us/ "$own"
repeats hosts.txt y/ab/ba/ "$own"
repeats profile.txt s/1e9/1e6/ "$own"
# The layout of the platform file does not hide a profile.
echo '0 1e9' > "it's&more.txt"
sed -i "s/\"profile.txt/\n  \"it's\&amp;more.txt/" platform.xml
repeats "it's&more.txt" s/1e9/1e6/ "$own"
repeats placement.txt '1s/0/1/; 2s/1/0/' 'placement: file, platform.placement_file: placement.txt'
repeats layers.csv 's/16/32/; s/48/32/' 'collective.layers: layers.csv'
repeats histogram.csv "\$d" 'workload.delay: {distribution: empirical, file: histogram.csv, unit: 1ms}'
repeats nested.csv 's/,1$/,2/' 'output.trace: steps, workload.delay: {distribution: sum,
    of: [{distribution: constant, value: 1s}, {distribution: trace, file: nested.csv}]}'
repeats trace.csv 's/,1$/,2/' 'workload.compute: {distribution: trace, file: trace.csv}'

# The earlier row counts again when the change is undone.
sed -i 's/,2$/,1/' trace.csv
to_do 0 w.yaml -o sweep
equal "$(values sweep/results.csv sim_time_s | cut -d. -f1)" 5

# A file that changes during the sweep stops it. Here the launcher of the first run edits it.
echo '{scenario: small.yaml, repeat: 2}' > w.yaml
cat > launcher << 'END'
#!/bin/sh
case "$*" in *--report-options*) exec smpirun "$@" ;; esac
sed -i 's/steps: 5/steps: 6/' "$SCENARIO"
exec smpirun "$@"
END
chmod +x launcher
SCENARIO=$PWD/small.yaml PCOLLSIM_SMPIRUN=./launcher call 1 sweep w.yaml -o edited -j 1 --machine smpi
says err 'changed during the sweep'
equal "$(wc -l < edited/rows-1-of-1)" 1

# So does a trace that is overwritten, even if its size and its modification time stay the same.
echo '{scenario: {ranks: 1, steps: 2, collective: {kind: sync, bytes: 8}, workload: {compute:
    {distribution: trace, file: kept.csv}}}, repeat: 2}' > w.yaml
printf 'rank,step,seconds\n0,0,1\n0,1,%s\n' 1 > kept.csv
printf 'rank,step,seconds\n0,0,1\n0,1,%s\n' 2 > edit.csv
touch -r kept.csv edit.csv
sleep 1 # Some file systems store the time of a change in whole seconds.
cat > launcher << 'END'
#!/bin/sh
case "$*" in *--report-options*) exec smpirun "$@" ;; esac
cp -p "$HERE/edit.csv" "$HERE/kept.csv"
exec smpirun "$@"
END
HERE=$PWD PCOLLSIM_SMPIRUN=./launcher call 1 sweep w.yaml -o overwritten -j 1 --machine smpi
says err 'changed during the sweep'
exit "$failed"
