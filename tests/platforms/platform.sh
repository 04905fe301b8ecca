# pcollsim platform: the same text as the library's, complete files, and bad usage.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
expected="$PCS_SOURCE/tests/platforms/simgrid/platforms"

call 0 platform fat-tree --ranks 20 -o p.xml --hostfile p.hosts
is_empty out
is_empty err
cmp p.xml "$expected/fat-tree-edr-20.xml" || fail "fat-tree"
cmp p.hosts "$expected/fat-tree-edr-20.hosts" || fail "hosts of fat-tree"
call 0 platform --set platform.links=hdr flat --ranks 5 --set placement=block -o -
is_empty err
cmp out "$expected/flat-hdr-5.xml" || fail "flat on stdout"
call 0 platform aries --ranks 8 --set platform.rendering=spread -o p.xml
cmp p.xml "$expected/aries-spread-8.xml" || fail "aries over an older file"

bad() {
    local pattern=$1
    shift
    call 2 platform "$@"
    is_empty out
    says err "$pattern"
}
bad '--ranks is missing' aries -o x.xml
bad '--output is missing' aries --ranks 4
bad '"torus": unknown; expected one of .*h100-ndr.* or the name of a spec file' torus --ranks 4 -o x.xml
bad 'links: "fdr": unknown; expected aries, edr' flat --ranks 4 --set platform.links=fdr -o x.xml
bad 'aries has links of its own' aries --ranks 4 --set platform.links=edr -o x.xml
bad 'expected it only with platform.model: aries' flat --ranks 4 --set platform.rendering=spread -o x.xml
for ranks in 0 -1 four 1000001 1e3; do
    bad "ranks: \"$ranks\": .*; expected a whole number from 1" aries "--ranks=$ranks" -o x.xml
done
call 2 platform aries --ranks 4 -o /dev/null/x.xml
says err 'cannot make the directory /dev/null: Not a directory'
if [ -c /dev/full ]; then
    code=0
    "$pcollsim" platform aries --ranks 4 -o - > /dev/full 2> err || code=$?
    [ $code = 1 ] || fail "a full disk: exit code $code"
fi
rm -f out err p.xml p.hosts
[ -z "$(ls -A)" ] || fail "left: $(ls -A)"
exit $failed
