# pcollsim platform --describe says what SimGrid finds in the file: hosts, links of each class with
# their figures, latency and bandwidth of the nearest and farthest pair.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
reads="$PCS_BUILD/tests/platforms/simgrid/simgrid_reads"
rm -rf ./*

# describes CLASS=PATTERN... -- ARGUMENTS: PATTERN finds the links of the class by their names
describes() {
    local classes=() class pattern
    while [ "$1" != -- ]; do classes+=("$1"); shift; done
    shift
    call 0 platform "$@" -o p.xml --hostfile p.hosts --describe
    cp out said
    "$reads" p.xml > hosts
    "$reads" p.xml links | grep -v '^port-' > links # Ports only join the zones of a tree.
    [ "$(awk '$1 == "hosts" { print $2 + 0 }' said)" = "$(wc -l < hosts)" ] || fail "$*: hosts"
    local seen=0
    for class in "${classes[@]}"; do
        pattern=${class#*=}
        class=${class%%=*}
        grep -E -- "$pattern" links > these || true
        seen=$((seen + $(wc -l < these)))
        # A link is two of SimGrid's, _UP and _DOWN; the widest has the described bandwidth.
        awk -v class="$class" '
            function near(x, y) { return x > y * 0.999999 && x < y * 1.000001 }
            NR == FNR { n++; if ($2 > widest) widest = $2; latency = $3; next }
            $1 == "links" && index($0, " " class ":") {
                sub(/.*: /, "", $0)
                found = 1
                ok = near($1 * 1e9, widest) && near($5 * 1e-9, latency) && said == n / 2
            }
            END { exit !(found && ok) }' said="$(awk -v c=" $class:" '$1 == "links" && index($0, c) { print $2 }' said)" \
            these said || fail "$*: links $class"
    done
    [ $seen = "$(wc -l < links)" ] || fail "$*: $seen of $(wc -l < links) links described"
    for which in nearest farthest; do
        awk -v w="$which" '$1 == w { sub(":", "", $4); print $3 " " $4 }' said > pair
        # shellcheck disable=SC2046
        "$reads" p.xml $(cat pair) > route
        awk -v w="$which" '
            function near(x, y) { return x > y * 0.999999 && x < y * 1.000001 }
            NR == FNR { latency = $1; rate = $2; next }
            $1 == w { ok = near($7 * 1e-9, latency) && near($9 * 1e9, rate) }
            END { exit !ok }' route said || fail "$*: $which pair"
    done
    # No route from the first host is longer than that of the farthest pair, or shorter than the nearest.
    # shellcheck disable=SC2046
    "$reads" p.xml $(awk 'NR == 1 { first = $1; next } { print first " " $1 }' hosts) |
        awk '{ print $1 }' | sort -g > all
    awk 'NR == FNR { if (NR == 1) least = $1; most = $1; next }
         $1 == "nearest" { ok += $7 * 1e-9 < least * 1.000001 }
         $1 == "farthest" { ok += $7 * 1e-9 > most * 0.999999 }
         END { exit ok != 2 }' all said || fail "$*: nearest or farthest of all"
}

describes 'node=^s[0-9]+_link' 'blue bundle=^blue' -- theta-like --ranks 100
describes 'node=^s[0-9]+_link' -- aries --ranks 10
describes 'node=^s[0-9]+_link' 'green=^green' 'black=^black' 'blue cable=^blue' -- \
    aries --set platform.rendering=minimal --set platform.groups=5 --set platform.chassis=2 --set platform.routers=3 --set platform.nodes=2 --set platform.blue_links=3 --ranks 9
describes 'node=^s[0-9]+_link' 'green=^green' 'black=^black' 'blue cable=^blue' -- \
    aries --set platform.rendering=minimal --set platform.groups=2 --set platform.chassis=3 --set platform.routers=4 --set platform.nodes=1 --set platform.blue_links=2 --ranks 9
describes 'node=^link_from_([0-9]|1[0-9])_' 'leaf to spine=^link_from_-?[2-9][0-9]_' -- \
    fat-tree --set platform.links=10gbe --set platform.leaf_hosts=4 --set platform.taper=2 --ranks 20
describes 'node=^link_from_[0-7]_1[2-5]_' 'leaf to pod=^link_from_1[2-5]_' \
    'pod to top=^link_from_([89]|1[01])_' -- fat-tree --set platform.links=10gbe --set platform.levels=3 --set platform.leaf_hosts=2 --set platform.pod_leaves=2 --ranks 8
describes 'node=^s[0-9]+_link' 'leaf to pod=^leaf-up' 'pod to top=^pod-up' -- \
    fat-tree --set platform.levels=3 --set platform.leaf_hosts=4 --set platform.pod_leaves=3 --set platform.taper=2 --ranks 20 --set platform.background=leaf-up
describes 'node=^s[0-9]+_link' -- flat --set platform.links=10gbe --ranks 6

# Placements: what stands in the host file.
hosts_of() {
    call 0 platform "$@" -o p.xml --hostfile p.hosts
    tr '\n' ' ' < p.hosts
}
small="aries --set platform.rendering=minimal --set platform.groups=2 --set platform.chassis=2 --set platform.routers=2 --set platform.nodes=2"
[ "$(hosts_of $small --ranks 5)" = "nid0 nid1 nid2 nid3 nid4 " ] || fail "block"
[ "$(hosts_of $small --ranks 10 --set placement=round-robin-routers)" = \
    "nid0 nid2 nid4 nid6 nid8 nid10 nid12 nid14 nid1 nid3 " ] || fail "round-robin-routers"
[ "$(hosts_of $small --ranks 5 --set placement=round-robin-groups)" = "nid0 nid8 nid1 nid9 nid2 " ] ||
    fail "round-robin-groups"
[ "$(hosts_of $small --ranks 5 --set platform.ranks_per_node=2)" = "nid0 nid0 nid1 nid1 nid2 " ] ||
    fail "ranks per node"
once=$(hosts_of $small --ranks 16 --set placement=random)
[ "$once" = "$(hosts_of $small --ranks 16 --set placement=random --set seed=1)" ] || fail "random repeats"
[ "$once" != "$(hosts_of $small --ranks 16 --set placement=random --set seed=2)" ] || fail "random seed"
[ "$(sort -u p.hosts | wc -l)" = 16 ] || fail "random takes a host twice"
printf 'nid15:2\nnid3\n' > mine
[ "$(hosts_of $small --ranks 3 --set placement=file --set platform.placement_file=mine)" = "nid15 nid15 nid3 " ] ||
    fail "file"
call 2 platform $small --ranks 4 --set placement=file --set platform.placement_file=mine -o p.xml
says err 'room for 3 ranks, but 4 are needed'
for host in nid16 nid-1; do
    echo $host > mine
    call 2 platform $small --ranks 1 --set placement=file --set platform.placement_file=mine -o p.xml
    says err "line 1: the model has no host '$host'; expected nid0 to nid15"
done

# Background traffic: 60 % taken of each blue bundle; with a spread, seeded.
shared="aries --set platform.groups=4 --set platform.blue_links=10 --ranks 4 --set platform.background=blue --set platform.background_share=0.6"
call 0 platform $shared -o p.xml
"$reads" p.xml links | awk '/^blue/ { n += $2 > 19.68e9 && $2 < 19.70e9 } END { exit n != 12 }' ||
    fail "background"
call 0 platform $shared --set platform.background_spread=0.1 -o a.xml
call 0 platform $shared --set platform.background_spread=0.1 -o b.xml
cmp -s a.xml b.xml || fail "background repeats"
"$reads" a.xml links | awk '/^blue/ { s += $2; q += $2 * $2; n++ }
    END { m = s / n; exit !(m > 12e9 && m < 26e9 && q / n > m * m * 1.001) }' || fail "its spread"
call 0 platform aries --set platform.groups=4 --ranks 4 --set platform.reduced=blue --set platform.reduced_links=2 --set platform.reduced_to=0.5 -o p.xml
"$reads" p.xml links | awk '/^blue/ { n += $2 < 60e9 } END { exit n != 4 }' || fail "reduced"
call 0 platform aries --set platform.groups=4 --ranks 4 --describe --set platform.reduced=blue --set platform.reduced_links=6 --set platform.reduced_to=0.5
call 2 platform aries --set platform.groups=4 --ranks 4 -o p.xml --set platform.reduced=blue --set platform.reduced_links=7 --set platform.reduced_to=0.5
says err 'reduced_links: 7 of 6 blue links; expected at most 6'

# A spec file of the user's, and one that is wrong.
printf 'model: fat-tree\nleaf_hosts: 4\n' > my.yaml
call 0 platform ./my.yaml --ranks 6 --set platform.taper=2 --describe
says out 'tapered 2:1'
printf 'model: fat-tree\nleaves: 4\n' > my.yaml
call 2 platform my.yaml --ranks 6 --describe
says err 'my.yaml:2:1: unknown key "leaves"'
for machine in cray-xc lumi-like archer2-like daint-like theta-like edison-like summit-like ethernet-leaf-spine; do
    call 0 platform $machine --ranks 32 -o p.xml --hostfile p.hosts
    [ "$("$reads" p.xml | sort | comm -12 - <(sort p.hosts) | wc -l)" = 32 ] || fail "$machine"
done
exit $failed
