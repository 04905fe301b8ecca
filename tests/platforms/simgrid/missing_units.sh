# SimGrid warns of each number that has no unit. These warnings must not hide a platform's fault.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

printf '%s\n' a0 a1 b0 b1 > hosts
echo '{format: 2, ranks: 4, steps: 4, platform: {file: net.xml, hostfile: hosts},
    collective: {kind: sync, bytes: 1MiB}}' > job.yaml
echo '{format: 2, scenario: job.yaml}' > sweep.yaml
with_units='speed="1Gf" bw="1GBps" lat="2us" bb_bw="9GBps" bb_lat="1us"'
without_units='speed="1e9" bw="1e9" lat="2e-6" bb_bw="9e9" bb_lat="1e-6"'

# platform NUMBERS [GATEWAY]: two clusters, whose route leaves the first one through GATEWAY.
platform() {
    cat > net.xml << END
<?xml version="1.0"?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<platform version="4.1"><zone id="site" routing="Full">
<cluster id="a" prefix="a" suffix="" radical="0-1" router_id="gate-a" $1/>
<cluster id="b" prefix="b" suffix="" radical="0-1" router_id="gate-b" $1/>
<link id="wire" bandwidth="1GBps" latency="1us"/>
<zoneRoute src="a" dst="b" gw_src="${2:-gate-a}" gw_dst="gate-b"><link_ctn id="wire"/></zoneRoute>
</zone></platform>
END
}

platform "$with_units"
call 0 run job.yaml -q -o with-units
platform "$without_units"
call 0 run job.yaml -q -o without-units
is_empty err
identical with-units/steps.csv without-units/steps.csv

platform "$without_units" misspelled
call 2 run job.yaml -o refused
says_only err 'net\.xml:7: .*misspelled'
call 1 sweep sweep.yaml -o swept
says swept/failed.csv misspelled

# An unknown unit is an error, and is still named.
platform "${with_units/2us/2parsecs}"
call 2 run job.yaml -o refused
says err parsecs
exit "$failed"
