# A user's platform file is checked as XML, whatever its layout.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

printf 'h0\nh1\n' > hosts
echo '{format: 1, ranks: 2, steps: 2, platform: {file: p.xml, hostfile: hosts},
    collective: {kind: sync, bytes: 1000}}' > s.yaml

# platform BEFORE BANDWIDTH: BEFORE begins in line 4, and the attribute BANDWIDTH in the next line.
platform() {
    cat > p.xml << END
<?xml version="1.0"?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<platform version="4.1">
$1
<cluster id="c" prefix="h" suffix="" radical="0-1" speed="1Gf" lat="1us" $2/>
</platform>
END
}

setting() {
    platform "<config><prop $1/></config>" 'bw="1GBps"'
}

runs_as() {
    call 0 run s.yaml -o r --force
    cmp "$1/steps.csv" r/steps.csv || fail "the times differ from those of $1"
}

refused() {
    call 2 run s.yaml -o r --force
    says err "$1"
}

platform '' 'bw="1GBps"'
call 0 run s.yaml -o plain

# Comments, and properties that only have the name of an attribute, are not checked.
platform '<!-- <link id="spare" bandwidth="0"/>
<host id="old" speed="-1" speed_file="gone.txt"/> --><config><!-- bw="0" --></config>' "bw
= '&#49;GBps'"
sed -i 's#Bps./>#Bps'"'"'><prop id="speed" value="high"/></cluster>#; s/$/\r/' p.xml
runs_as plain

# A mistake is found in every layout, and its line is that of the attribute.
platform '<!-- bw="1GBps" -->' 'bw = "0"'
refused "p.xml:5: bw: '0'; expected a finite number above 0"
platform '<!--
-->' "
bw
='&#48;Bps'"
sed -i 's/$/\r/' p.xml
refused "p.xml:7: bw: '0Bps'; expected"
setting 'value="0:1us"
id="smpi/os"'
refused "p.xml:4: smpi/os: '0:1us'; expected SIZE:"

# The place of SimGrid's own refusal is not a comment that has the same word.
platform '<!-- fastest -->
<config><prop id="smpi/barrier" value="fastest"/></config>' 'bw="1GBps"'
refused "p.xml:5: .*no algorithm 'fastest'"

# Fitted overheads can have negative slopes and intercepts.
overheads() {
    platform "<config>$(printf '<prop id="smpi/%s" value="%s"/>' os "$1" or "$1" ois "$1")</config>" 'bw="1GBps"'
}
overheads 0:0:0
call 0 run s.yaml -o free
overheads '0:0:0;100000:8e-7:-5e-14;200000:-1e-6:1e-9'
runs_as free
# SMPI takes a negative overhead for 0, and skips empty rows.
for table in 0:0:-1e-9 0:-1us:0 ';0:0:0;;4096:0:0'; do
    overheads "$table"
    runs_as free
done
overheads 0:1us:nan
refused "p.xml:4: smpi/os: '0:1us:nan'; expected SIZE:"
setting 'id="smpi/lat-factor" value="0:-1"'
refused "p.xml:4: smpi/lat-factor: '0:-1'; expected SIZE:"
exit "$failed"
