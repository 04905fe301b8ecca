# The user's own platform and host files: what runs, and the message for what does not.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

cluster() {
    echo "<cluster id=\"$1\" prefix=\"h\" suffix=\"\" radical=\"$2\" speed=\"1Gf\" bw=\"1GBps\" lat=\"1us\" router_id=\"$1-gw\"/>"
}

# Lines 4 and on of a platform from stdin.
platform() {
    printf "<?xml version='1.0'?>\n<!DOCTYPE platform SYSTEM \"https://simgrid.org/simgrid.dtd\">\n<platform version=\"4.1\">\n"
    cat
    echo "</platform>"
}

# with_setting KEY VALUE: it stands in line 5
with_setting() {
    { printf '<config>\n<prop id="%s" value="%s"/></config>\n' "$1" "$2"; cluster c 0-3; } | platform > p.xml
}

# two_hosts SPEED BANDWIDTH LATENCY: the link stands in line 6, the host in line 5
two_hosts() {
    platform > p.xml << END
<zone id="w" routing="Full">
<host id="h0" speed="$1"/><host id="h1" speed="1Gf"/>
<link id="a" bandwidth="$2" latency="$3"/>
<route src="h0" dst="h1"><link_ctn id="a"/></route></zone>
END
}

# simulate CODE HOSTS...: on p.xml, with a rank on each of them
simulate() {
    local code=$1
    shift
    printf '%s\n' "$@" > hosts
    printf 'format: 1\nranks: %s\nsteps: 2\ncollective: {kind: solo, bytes: 64KiB}\nplatform: {file: p.xml, hostfile: hosts}\n' $# > s.yaml
    rm -rf r
    call "$code" run s.yaml -o r
    [ "$code" = 0 ] || [ ! -e r ] || fail "a refused run left a folder"
}

# refused MESSAGE HOSTS...: the one line on stderr has the extended regular expression
refused() {
    local message=$1
    shift
    simulate 2 "$@"
    says err "$message"
    [ "$(wc -l < err)" = 1 ] || fail "more than a line: $(cat err)"
}

cluster c 0-3 | platform > p.xml
simulate 0 h0 h1 h2 h3
simulate 0 h3 h0 h0
refused "hosts:2: .*Host not found: 'h4'" h0 h4
echo h0:2 > hosts
call 2 run s.yaml --set ranks=3 -o r
says err 'hosts: room for 2 ranks, but 3 are needed'

# What SimGrid refuses.
rm p.xml
refused 'p.xml": No such file' h0
mkdir p.xml
refused 'p.xml": is not a regular file' h0
rmdir p.xml
echo hello > p.xml
refused 'p.xml:1: Invalid XML' h0
cluster c 0-3 | sed s/1GBps/1GB/ | platform > p.xml
refused 'p.xml:4: unknown unit: GB' h0
with_setting smpi/async-small-thres 1
refused 'p.xml: .*Bad config key: smpi/async-small-thres' h0
with_setting smpi/async-small-thresh 65537
refused 'smpi/async-small-thresh .*should be smaller' h0
with_setting smpi/barrier 1
refused "p.xml:5: .*Collective 'barrier' has no algorithm '1'" h0
with_setting smpi/host-speed 0
refused "p.xml:5: .*Invalid value .0. for 'smpi/host-speed'" h0

# What it would crash on, or take for another network.
for setting in "bw-factor 1" "bw-factor 1ps" "bw-factor 99999999999999999999:1" "bw-factor 9:0.9;0:0" \
    "lat-factor 0:nan" "os 0:1us"; do
    with_setting "smpi/${setting% *}" "${setting#* }"
    refused "p.xml:5: smpi/${setting% *}: '${setting#* }'; expected SIZE:" h0
done
for setting in "bw-factor 65472:0.94;0:0.8" "os 0:0:0:0:0;8192:1.5us:1e-10" "coll-selector mpich"; do
    with_setting "smpi/${setting% *}" "${setting#* }"
    simulate 0 h0 h1
done
for bandwidth in 0Bps -1GBps nanBps infBps; do
    two_hosts 1Gf $bandwidth 1us
    refused "p.xml:6: bandwidth: '$bandwidth'; expected a finite number above 0" h0 h1
done
for latency in -1us nan inf; do
    two_hosts 1Gf 1GBps $latency
    refused "p.xml:6: latency: '$latency'; expected a finite number, 0 or more" h0 h1
done
for speed in -1Gf nanf; do
    two_hosts $speed 1GBps 1us
    refused "p.xml:5: speed: '$speed'; expected" h0 h1
done
# Overheads of one host, in which SimGrid takes blanks.
two_hosts 1Gf 1GBps 1us
sed 's#<host id="h0" speed="1Gf"/>#<host id="h0" speed="1Gf"><prop id="smpi/or" value="0:1us:0; 9 :2us:0"/></host>#' p.xml > blanks.xml
sed 's/0:1us:0; 9 :2us:0/0:1us/' blanks.xml > p.xml
refused "p.xml:5: smpi/or: '0:1us'; expected SIZE:SECONDS:SECONDS_A_BYTE" h0 h1
mv blanks.xml p.xml
simulate 0 h0 h1
cluster c 0-3 | sed s/1us/-1us/ | platform > p.xml
refused "p.xml:4: lat: '-1us'; expected a finite number, 0 or more" h0 h1
two_hosts 1Gf 8Gbps 0
simulate 0 h0 h1

# Hosts without a way between them: of two zones, of one, and in a zone of shortest paths.
{ echo '<zone id="w" routing="Full">'; cluster a 0-3; cluster b 4-7; echo '</zone>'; } | platform > p.xml
simulate 0 h0 h3
refused "route from 'h0' to 'h4'|No Gateway \(gw_src\) for zone a" h0 h4
for routing in Full Dijkstra; do
    platform > p.xml << END
<zone id="w" routing="$routing"><host id="h0" speed="1Gf"/><host id="h1" speed="1Gf"/><host id="h2" speed="1Gf"/>
<link id="a" bandwidth="1GBps" latency="1us"/>
<route src="h0" dst="h1"><link_ctn id="a"/></route></zone>
END
    simulate 0 h0 h1
    refused "p.xml: .*(no connecting path between|no route between two hosts)" h0 h1 h2
done
exit $failed
