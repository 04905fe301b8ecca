#!/bin/bash
# Usage, inside bed.sh: on_host.sh HOST WORDS...
#
# Takes the place of ssh. A shell runs the words with the host's network and name, and with its own
# shared memory, so that ranks can only talk over the links. /run/local is private to each call.
set -eu
host=$1
shift
mkdir -p /run/local
exec ip netns exec "$host" unshare --uts --ipc sh -c \
    "hostname $host && mount -t tmpfs tmpfs /dev/shm && mount -t tmpfs tmpfs /run/local && $*"
