# Links and hosts can be slowed down by name.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

# reduces PLATFORM NAME ID: NAME is the link that has the id ID in the platform file.
reduces() {
    local command=(platform "$1" --ranks 16)
    call 0 "${command[@]}" --set "platform.reduced_names=[$2, $2]" --set platform.reduced_to=1 -o full.xml
    call 0 "${command[@]}" --set "platform.reduced_names=$2" --set platform.reduced_to=0.5 -o half.xml
    [ "$(diff full.xml half.xml | sed -n 's/^> *<[a-z]* id="\([^"]*\)".*/\1/p')" = "$3" ] ||
        fail "$2 does not reduce $3 alone"
}
aries='{model: aries, rendering: minimal, groups: 3, chassis: 2, routers: 3, nodes: 1}'
reduces "$aries" green-g1c1-s0-s2 green-10
reduces "$aries" black-g2s1-c0-c1 black-7
reduces "$aries" blue-g1-g2-1 blue-5
reduces "$aries" blue-4 blue-4
tree='{model: fat-tree, levels: 3, leaf_hosts: 2}'
reduces "$tree" leaf-up-l3-1 leaf-up-7
reduces "$tree" pod-up-p2-s1-0 pod-up-10
reduces "$tree" node-link-7 s7

cat >> small.yaml << 'END'
placement: round-robin-groups
platform: {model: aries, groups: 2, slow_host_names: [nid0], slow_factor: 2,
           reduced_names: [blue-g0-g1], reduced_to: 0.01}
END
call 0 run small.yaml -o result
call 2 run small.yaml --set platform.reduced_names=blue-g0-g2
says err 'no link blue-g0-g2'
call 2 run small.yaml --set platform.slow_host_names=nid99
says err 'no rank runs on a host nid99'
exit "$failed"
