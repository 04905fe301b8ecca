# The configuration warns of a SimGrid that has not been tested, and bootstrap.sh shows that warning.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
mkdir bin

for version in 3.32 4.1.1 3.31 4.2; do
    sed "s/^Version:.*/Version: $version/" \
        "$(pkg-config --variable=pcfiledir simgrid)/simgrid.pc" > simgrid.pc
    PKG_CONFIG_PATH=$PWD cmake -S "$PCS_SOURCE" -B build -U '*PC_SIMGRID*' -D PCS_LIBRARY_ONLY=ON \
        -D PCS_BUILD_TESTING=OFF -D CMAKE_DISABLE_FIND_PACKAGE_MPI=ON > log 2>&1
    case $version in
        3.31 | 4.2) says log "Untested SimGrid $version" ;;
        *) ! grep Untested log || fail "a warning for SimGrid $version" ;;
    esac
done

# shellcheck disable=SC2016 # the stand-in's own argument
printf '#!/bin/sh\n[ "$1" = --build ] || cat "%s/log"\n' "$PWD" > bin/cmake
chmod +x bin/cmake
mkdir tree
cp -R "$PCS_SOURCE"/{bootstrap.sh,cmake} tree
PCS_NO_INSTALL=1 PATH=$PWD/bin:$PATH tree/bootstrap.sh build > out 2>&1
says out '^bootstrap: Untested SimGrid 4.2'
says out '^bootstrap: .*before you trust them'
exit "$failed"
