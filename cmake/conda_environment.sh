# conda_environment.sh PREFIX PACKAGE... creates an environment from conda-forge, unless PREFIX already
# holds one with these packages.
set -eu
prefix=$1
shift
if grep -qsxF "$*" "$prefix/pcs-packages"; then
    exit 0
fi
if ! installer=$(type -P micromamba || type -P mamba || type -P conda); then
    echo "Install micromamba, mamba or conda, which are needed to get: $*" >&2
    exit 1
fi
rm -rf "$prefix"
# With --quiet, micromamba hides its errors too.
if ! log=$("$installer" create --yes --prefix "$prefix" --override-channels --channel conda-forge \
    "$@" 2>&1); then
    echo "$log" >&2
    exit 1
fi
echo "$*" > "$prefix/pcs-packages"
