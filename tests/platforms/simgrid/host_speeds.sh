# Speeds and profiles of hosts do not slow down ranks, and each command says so once.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

echo '0 0.25' > quarter.txt
printf 'h0\nh1\n' > hosts
cat > s.yaml << 'END'
format: 1
ranks: 2
steps: 2
platform: {file: p.xml, hostfile: hosts}
collective: {kind: sync, bytes: 1000}
workload: {compute: {distribution: constant, value: 100ms}}
END

# platform LINE: h0 has 10 Gflop/s, and LINE is line 6.
platform() {
    cat > p.xml << END
<?xml version="1.0"?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<platform version="4.1">
<zone id="w" routing="Full">
<host id="h0" speed="10Gf"/>
$1
<link id="a" bandwidth="1GBps" latency="1us"/>
<route src="h0" dst="h1"><link_ctn id="a"/></route>
</zone>
</platform>
END
}

# notices COUNT [PATTERN]
notices() {
    [ "$(grep -c 'delay model' err)" = "$1" ] || fail "expected $1 notices: $(cat err)"
    [ $# = 1 ] || says err "$2"
}

# tells LINE [PATTERN]: the notice does not depend on a simulation, so the run is only estimated.
tells() {
    platform "$1"
    call 0 run s.yaml --estimate
    notices $(($# - 1)) "${@:2}"
}

quarter="p.xml:6: host 'h1' has 25 % of the speed of 'h0', but speeds are not used.*slow-rank, rank: 1,"
tells '<host id="h1" speed="2500Mf"/>' "$quarter"
tells '<host id="h1" speed="10Gf, 2.5Gf" pstate="1"/>' "$quarter"
tells '<peer id="h1" speed="2.5gigaflops"/>' "$quarter"
tells '<cluster prefix="h" suffix="" radical="7,1-3" speed="2.5e9"/>' "$quarter"
tells '<cabinet prefix="h" suffix="" radical="1" speed="2.5Gf"/>' "$quarter"
tells '<host id="h1" speed="40Gf"/>' "p.xml:5: host 'h0' has 25 % of the speed of 'h1'.*rank: 0,"

for speed in 10Gf 10000Mf 0.01teraflops 1e10 1e10flops 10Gf,1Gf; do
    tells "<host id='h1' speed='$speed' speed_file=''/>"
done
equal='<host id="h1" speed="10Gf"/>'
tells "$equal"'<!-- <host id="h1" speed="1Gf" speed_file="quarter.txt"/> -->'
tells "$equal"'<host id="login" speed="1Gf" speed_file="quarter.txt"/>'
tells "$equal"'<cluster prefix="h" suffix="" radical="2-9" speed="1Gf"/>'
tells "$equal"'<cluster prefix="h" suffix=".x" radical="0-9" speed="1Gf"/>'
tells "$equal"'<trace_connect kind="BANDWIDTH" trace="t" element="h1"/>'

profile="p.xml:6: the speed profile of host 'h1' is not used.*rank 1 .*'markov'"
tells '<host id="h1" speed="10Gf" speed_file="quarter.txt"/>' "$profile"
tells '<peer id="h1" speed="10Gf" availability_file="quarter.txt"/>' "$profile"
tells "$equal"'<trace_connect kind="SPEED" trace="t" element="h1"/>' "$profile"
state="p.xml:6: the state profile of host 'h1' cannot pause a rank"
tells '<host id="h1" speed="10Gf" state_file="quarter.txt"/>' "$state"
tells "$equal"'<trace_connect trace="t" element="h1"/>' "$state"

# The times are those of equal hosts.
platform "$equal"
call 0 run s.yaml -o equal
notices 0
platform '<host id="h1" speed="2.5Gf"/>'
call 0 run s.yaml -o unequal
notices 1 "^pcollsim run: .*$quarter"
cmp equal/steps.csv unequal/steps.csv || fail "the speed has changed the times"

# No failed allocation drops the notice silently. The sanitizers need their own malloc().
caller=0
while [ -z "$PCS_SANITIZER" ]; do
    caller=$((caller + 1))
    rm -f mark
    LC_ALL=C LD_LIBRARY_PATH="$PCS_BUILD/tests/helpers" LD_PRELOAD=libfailing_malloc.so \
        PCS_TEST_FAILING_CALLER=$caller PCS_TEST_FAILURE_MARK=mark \
        "$PCS_BUILD/pcollsim" run s.yaml --estimate > out 2> err || true
    [ -e mark ] || break
    says err "$quarter|out of memory|Cannot allocate memory"
done
[ "$caller" != 1 ] || fail "no allocation has failed"

# The first combination has only one host.
echo '{format: 1, scenario: s.yaml, vary: {ranks: [1, 2], collective.kind: [sync, solo]}}' > sweep.yaml
call 0 sweep sweep.yaml -o swept
notices 1 "^pcollsim sweep: .*$quarter"

# Under plain smpirun, the file that was simulated counts, and not the scenario's.
echo '{format: 1, ranks: 2, steps: 2, collective: {kind: sync, bytes: 1000}}' > other.yaml
"$PCS_SMPIRUN" -np 2 -no-privatize -platform p.xml -hostfile hosts --cfg=smpi/simulate-computation:no \
    "$PCS_BUILD/pcollsim-rank" other.yaml -o by-hand > out 2> err
notices 1 "^pcollsim-rank: $quarter"
exit "$failed"
