# When bootstrap.sh gets GCC and CMake from conda-forge, on a system made of stand-in commands.
# conda_toolchain.sh builds with the real ones.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
unset CC CXX PCS_NO_INSTALL
tree="$PWD/a checkout"
mkdir bin "$tree"
cp -R "$PCS_SOURCE"/{bootstrap.sh,cmake} "$tree"
for tool in bash cat chmod cp dirname env grep ln mkdir nproc rm sed uname; do
    ln -s "$(command -v $tool)" bin
done

# stand_in FILE BODY. It writes its call to descriptor 3, since bootstrap.sh hides its output.
stand_in() {
    mkdir -p "$(dirname "$1")"
    printf '#!/bin/sh\necho called %s "$@" >&3\n%s\n' "$1" "$2" > "$1"
    chmod +x "$1"
}

bootstrap() {
    PATH=$PWD/bin "$tree/bootstrap.sh" "$@" > out 2>&1 3>&1 < /dev/null
}

# is_refused PATTERN: each command stops with that message, before it installs or creates anything.
is_refused() {
    for command in demo test; do
        ! bootstrap $command || fail "$command accepted old tools"
        says out "^bootstrap: .*$1"
        lacks out 'called bin/(apt-get|micromamba)'
        [ ! -e "$tree/build" ] || fail "$command created the directory build"
    done
}

for tool in apt-get cc c++ cmake; do stand_in bin/$tool ''; done
stand_in bin/dpkg-query 'exit 1'
stand_in bin/id 'echo 0'
for tool in cc gcc c++ g++; do stand_in "new/bin/$(uname -m)-conda-linux-gnu-$tool" ''; done
stand_in new/bin/cmake ''
stand_in "new/lib/gcc/$(uname -m)-conda-linux-gnu/16.1.0/specs" ''

# Each old or missing tool is noticed.
for tool in cc c++ cmake; do
    stand_in bin/$tool 'exit 1'
    is_refused "GCC 16 and CMake 4\.4.* missing: ${tool//+/\\+}\$"
    rm bin/$tool
    is_refused 'micromamba, mamba or conda'
    stand_in bin/$tool ''
done

stand_in bin/micromamba "mkdir -p \"\$4\" && cp -R '$PWD/new/.' \"\$4\""
bootstrap build
lacks out 'called bin/micromamba'

stand_in bin/cc 'exit 1'
stand_in bin/gcc-12 'exit 1'
PCS_NO_INSTALL=1 is_refused 'without PCS_NO_INSTALL'
CC=gcc-12 is_refused "GCC 16 .*'gcc-12'"
CXX="env gcc-12" is_refused "GCC 16 .*'env gcc-12'"

CC=cc CXX="env g++" bootstrap build
says out '^called bin/micromamba create .* gxx_impl_linux-.*=16 cmake=4\.4$'
says out '^called new/bin/cmake --build'
lacks out 'called bin/cmake --(preset|build)|--fresh'
"$tree/build/toolchain/bin/g++" a.cpp 3> out
says_only out '^called new/bin/.*-g\+\+ --sysroot=/ a\.cpp$'

# Once the toolchain exists, it needs no installer.
rm bin/micromamba
PCS_NO_INSTALL=1 bootstrap build
says out '^called new/bin/cmake --build'

# The cache of an earlier build is dropped only if it names an old compiler.
cache() {
    printf '%s\n' "$@" > "$tree/build/CMakeCache.txt"
    bootstrap build
}
cache "CMAKE_C_COMPILER:FILEPATH=$tree/build/toolchain/bin/cc" CMAKE_CXX_COMPILER:FILEPATH=env \
    'CMAKE_CXX_COMPILER_ARG1:STRING= g++'
lacks out --fresh
cache "CMAKE_C_COMPILER:FILEPATH=$PWD/bin/cc"
says out '^called new/bin/cmake --preset program --fresh'
cache CMAKE_CXX_COMPILER:FILEPATH=env 'CMAKE_CXX_COMPILER_ARG1:STRING= gcc-12'
says out '^called new/bin/cmake --preset program --fresh'
exit "$failed"
