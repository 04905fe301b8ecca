#!/usr/bin/env bash
# Does the README hold on a clean Debian?
#
#   tests/systems/try.sh SUITE [COMMAND...]
#
# Makes a minimal Debian SUITE (bookworm, trixie, testing) in a folder, and there, as a user with
# sudo and in a folder with blanks in its name, runs ./bootstrap.sh demo and ./bootstrap.sh test, or
# COMMAND.
# That system has only micromamba, so bootstrap.sh gets GCC and CMake from conda-forge.
# Needs root, micromamba, the package debootstrap and a mirror. The folder is $PCS_SYSTEMS/SUITE,
# standard /var/tmp/pcollsim-systems/SUITE; it is used again: remove it to begin with a clean system.
set -eu
if [ $# -lt 1 ] || [ "${1#-}" != "$1" ]; then
    sed -n '4s/^# *//p' "$0" >&2
    exit 2
fi
suite=$1
shift
source=$(cd "$(dirname "$0")/../.." && pwd)
root=${PCS_SYSTEMS:-/var/tmp/pcollsim-systems}/$suite
mirror=${PCS_MIRROR:-http://deb.debian.org/debian}
micromamba=$(type -P micromamba) || {
    echo "try: micromamba is not in PATH" >&2
    exit 1
}

# Mounts and processes of the new system are gone when this script ends.
if [ -z "${PCS_ALONE:-}" ]; then
    PCS_ALONE=1 exec unshare --mount --pid --fork --kill-child bash "$0" "$suite" "$@"
fi

if [ ! -e "$root/ready" ]; then
    mkdir -p "$root"
    debootstrap --variant=minbase "$suite" "$root" "$mirror"
    # A mirror that is a snapshot needs the same settings in both systems.
    apt-config dump Acquire::Check-Valid-Until Acquire::Check-Date \
        > "$root/etc/apt/apt.conf.d/99host"
    # So does one whose certificate comes from a local authority.
    cp -RL /usr/local/share/ca-certificates "$root/usr/local/share" 2> /dev/null || true
    # What a user with sudo has.
    chroot "$root" apt-get install -q -y --no-install-recommends sudo
    chroot "$root" useradd --create-home --shell /bin/bash user
    echo 'user ALL=(ALL) NOPASSWD: ALL' > "$root/etc/sudoers.d/user"
    touch "$root/ready"
fi
install "$micromamba" "$root/usr/local/bin"
echo "127.0.0.1 localhost $(uname -n)" > "$root/etc/hosts"
mount --bind "$root" "$root"
mount -t proc proc "$root/proc"
mount -t sysfs -o ro sysfs "$root/sys"
# It has devices of its own, from debootstrap: nothing done there reaches those of this machine.
mount -t devpts -o newinstance,ptmxmode=0666 devpts "$root/dev/pts"
mount --bind "$root/dev/pts/ptmx" "$root/dev/ptmx"
mount -t tmpfs tmpfs "$root/dev/shm"
mount -t tmpfs tmpfs "$root/run"

# The tree as it is, without what was built; a build of the last time stays.
work="$root/home/user/a folder/pcollsim"
mkdir -p "$work"
find "$work" -mindepth 1 -maxdepth 1 ! -name build -exec rm -rf {} +
(cd "$source" && git -c safe.directory='*' ls-files -z --cached --others --exclude-standard |
    tar --null --files-from - --ignore-failed-read -cf -) | tar -C "$work" -xf -

# The new system takes the place of this one, for this script alone. With chroot, browsers could not
# make their sandbox.
cd "$root"
pivot_root . mnt
cd /
umount -l /mnt
hash -r
chown -R user /home/user

# as_user COMMAND...: in the tree
as_user() {
    # shellcheck disable=SC2016 # for the shell of the new system
    su - user -c 'cd "a folder/pcollsim" && exec "$@"' -- sh "$@"
}
if [ $# -gt 0 ]; then
    as_user "$@"
    exit
fi
for what in demo test; do
    begin=$SECONDS
    as_user ./bootstrap.sh "$what"
    echo "try: $suite: ./bootstrap.sh $what has taken $((SECONDS - begin)) s"
done
