# Sweeps over ssh: two logins of an sshd on the loopback, started for this test.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
skip() {
    echo "SKIPPED: $*"
    exit 77
}
PATH="$PATH:/usr/sbin"
[ "$(id -u)" = 0 ] || skip "sshd is started as root only"
sshd=$(command -v sshd) && command -v ssh ssh-keygen > /dev/null || skip "no sshd; Debian's package openssh-server has it"
[ -d /run/sshd ] || mkdir -p /run/sshd || skip "sshd's folder /run/sshd cannot be made"
command -v parallel > /dev/null || skip "no parallel; Debian's package parallel has it"
small_scenario
cat > sweep.yaml << 'END'
scenario: small.yaml
vary: {collective.bytes: [1KiB, 2KiB, 4KiB]}
repeat: 4
END
call 0 sweep sweep.yaml -o here -j 2

# Keys and all else in a folder of its own.
ssh=$(mktemp -d)
stop() {
    [ ! -s "$ssh/pid" ] || kill "$(cat "$ssh/pid")" 2> /dev/null || true
    rm -rf "$ssh"
}
trap stop EXIT
ssh-keygen -q -t ed25519 -N '' -f "$ssh/host" && ssh-keygen -q -t ed25519 -N '' -f "$ssh/user"
cp "$ssh/user.pub" "$ssh/authorized"
port=
for try in $(shuf -i 20000-60000 -n 20); do
    cat > "$ssh/sshd_config" << END
Port $try
ListenAddress 127.0.0.1
HostKey $ssh/host
PidFile $ssh/pid
AuthorizedKeysFile $ssh/authorized
StrictModes no
UsePAM no
PermitRootLogin yes
SetEnv "PATH=$PCS_BUILD:$PATH"
END
    "$sshd" -f "$ssh/sshd_config" -E "$ssh/log" || skip "sshd does not start: $(tail -1 "$ssh/log")"
    sleep 0.2
    if [ -s "$ssh/pid" ]; then
        port=$try
        break
    fi
done
[ -n "$port" ] || skip "sshd does not start: $(tail -1 "$ssh/log")"
login="ssh -p $port -i $ssh/user -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR"
$login root@127.0.0.1 true || skip "no login over ssh: $(tail -1 "$ssh/log")"
printf '1/%s root@127.0.0.1\n1/%s root@localhost\n' "$login" "$login" > hosts

# The line of the documents, as it is.
export PARALLEL='--joblog joblog'
eval "$(grep '^parallel ' "$PCS_SOURCE/docs/guides/sweeps.md")" > out 2> err || fail "parallel: $(cat err)"
cmp here/results.csv DIR/results.csv || fail "over ssh: other bytes"
[ "$(cut -f 2 joblog | tail -n +2 | sort -u | wc -l)" = 2 ] || fail "not both hosts were used: $(cat joblog)"

# Two of three hosts are down, for which ssh exits with 255.
printf '#!/bin/sh\nexit 255\n' > down
chmod +x down
printf '1/%s first\n1/%s second\n1/%s root@127.0.0.1\n' "$PWD/down" "$PWD/down" "$login" > hosts
rm -r DIR
eval "$(grep '^parallel ' "$PCS_SOURCE/docs/guides/sweeps.md")" > out 2> err || fail "hosts down: $(cat err)"
cmp here/results.csv DIR/results.csv || fail "with hosts that are down: other bytes"
exit $failed
