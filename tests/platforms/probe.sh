# pcollsim-probe on one switch with EDR links: 12.5 GB/s and 400 ns each, as a chain of four.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

call 0 platform '{model: fat-tree, leaf_hosts: 2}' --ranks 2 -o p.xml --hostfile hosts
pcollsim=$PCS_BUILD/pcollsim-probe
call 0 p.xml
cmp out hosts || fail "other hosts: $(cat out)"
call 0 p.xml --route node-0 node-1 --path node-0 node-1
says out '^(8|8\.0+[0-9]+|7\.9+[0-9]+)e-07 12500000000$'
says out '^([^ ]+_UP ){4}([^ ]+_DOWN ?){4}$'
call 0 p.xml --links
says out '_UP 12500000000 '
call 1 p.xml --route node-0 node-9
says err "no host 'node-9'"
call 2 p.xml --route node-0
says err '^Usage'
exit "$failed"
