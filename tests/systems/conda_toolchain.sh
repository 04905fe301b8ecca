# Where the compiler is too old, bootstrap.sh builds with conda-forge's tools and the system's
# SimGrid. Neither the installation nor the packages need those tools afterwards.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
# shellcheck source=tests/systems/main_job.sh
. "$PCS_SOURCE/tests/systems/main_job.sh"
unset CC CXX PCS_NO_INSTALL

tree="$PWD/a checkout"
tools=$tree/build/toolchain/bin
mkdir "$tree" old
tar -C "$PCS_SOURCE" -c --exclude=./build --exclude=./.git . | tar -C "$tree" -x
# This dpkg-query keeps bootstrap.sh from installing packages.
printf '#!/bin/sh\necho installed\n' > old/dpkg-query
printf '#!/bin/sh\nexit 1\n' > old/cc
chmod +x old/*
PATH=$PWD/old:$PATH "$tree/bootstrap.sh" build > out 2> err
says "$tree/build/CMakeCache.txt" "^CMAKE_C_COMPILER:FILEPATH=$tools/cc\$"
says "$tree/build/build.ninja" -flto

"$tools/cmake" --install "$tree/build" --prefix prefix > out
"$tools/cpack" --config "$tree/build/CPackConfig.cmake" -B "$PWD/packages" > out 2> err
for package in packages/*.deb; do dpkg-deb --extract "$package" root; done
! grep -rlF "$tree" prefix root || fail "these files name the checkout or its toolchain"
echo 'int main() {}' | "$tools/cc" -x c - -Wl,-rpath,/own -o program
objdump -p program | grep PATH > out
says_only out 'RUNPATH +/own$'

# The sanitizers' libraries do come from the toolchain.
PATH=$tools:$PATH cmake -S "$tree" -B sanitized -D PCS_SANITIZER=address,undefined \
    -D PCS_LIBRARY_ONLY=ON -D CMAKE_BUILD_TYPE=None -D CMAKE_DISABLE_FIND_PACKAGE_MPI=ON > out
"$tools/cmake" --build sanitized --target pcoll-smpi > out
ldd sanitized/sim/bindings/mpi/libpcoll-smpi.so > out
says out "libasan.* => $tree/build/toolchain/"

rm -rf "$tree"
pcollsim=$PWD/prefix/bin/pcollsim
main_job "$PWD/prefix" smpi
exit "$failed"
