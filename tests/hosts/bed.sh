#!/bin/bash
# Usage: bed.sh HOSTS MBIT COMMAND...
#
# Runs COMMAND beside the test hosts h0, h1, ..., which are network namespaces on one switch. Each
# link carries MBIT Mbit/s in both directions. The bed needs no root, has no route to anything
# else, and ends with all its processes when COMMAND does. The exit code is 77 if the kernel does
# not allow such a bed.
set -eu
PATH=$PATH:/usr/sbin:/sbin
private=(unshare --user --map-root-user --net --mount --pid --fork --kill-child --mount-proc)

# limit_rate NAMESPACE DEVICE MBIT. Large segments would pass the limit in bursts.
limit_rate() {
    ip -n "$1" link set dev "$2" gso_max_segs 2 up
    tc -n "$1" qdisc add dev "$2" root tbf rate "$3mbit" burst 6000 latency 200ms
}

add_host() {
    local name=h$1 address=10.77.0.$(($1 + 1))
    ip netns add "$name"
    ip -n switch link add name "port$1" master bridge0 type veth peer name eth0 netns "$name"
    ip -n "$name" link set dev eth0 addrgenmode none
    ip -n "$name" address add "$address/24" dev eth0
    ip -n "$name" link set dev lo up
    # The machine's own default, such as BBR, would make results differ between machines.
    ip netns exec "$name" sysctl -qw net.ipv4.tcp_congestion_control=reno
    limit_rate "$name" eth0 "$2"
    limit_rate switch "port$1" "$2"
    echo "$address $name" >>/run/hosts
}

build_bed() {
    mount -t tmpfs tmpfs /run
    # Names come from files alone, so that no name server is asked.
    echo "127.0.0.1 localhost" >/run/hosts
    printf '%s: files\n' passwd group hosts >/run/nsswitch.conf
    mount --bind /run/hosts /etc/hosts
    mount --bind /run/nsswitch.conf /etc/nsswitch.conf
    ip netns add switch
    ip -n switch link add name bridge0 up type bridge
    for ((host = 0; host < $1; host++)); do
        add_host "$host" "$2"
    done
}

if [ "${1:-}" = --inside ]; then
    build_bed "$2" "$3"
    export PCS_BED_HOSTS=$2
    unset GLOO_SOCKET_IFNAME # An interface of the real host does not join the test hosts.
    shift 3
    "$@"
    exit
fi
if [ $# -lt 3 ]; then
    echo "usage: bed.sh HOSTS MBIT COMMAND..." >&2
    exit 2
fi
if ! problem=$("${private[@]}" bash "$0" --inside 1 100 true 2>&1); then
    echo "Not run: this kernel does not allow a test bed of network namespaces: $problem" >&2
    exit 77
fi
exec "${private[@]}" bash "$0" --inside "$@"
