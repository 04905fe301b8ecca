# pip handles failed builds, repeated ones and editable installations. A tiny CMake project stands in
# for the program.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

tree="$PWD/a checkout"
mkdir "$tree" tools
cp -R "$PCS_SOURCE"/{setup.py,pyproject.toml,cmake,docs,sim} "$tree"
cat > "$tree/CMakeLists.txt" << 'END'
cmake_minimum_required(VERSION 4.4)
project(pcollsim VERSION 1.0 LANGUAGES C)
add_executable(pcollsim main.c)
install(TARGETS pcollsim)
END
cat > "$tree/main.c" << 'END'
#include <stdio.h>
int main(void) { printf("optimised: %d\n", __OPTIMIZE__); }
END
/usr/bin/python3 -m venv environment
scripts=$PWD/environment/bin

pip_install() {
    "$scripts/pip" install --no-index --find-links /usr/share/python-wheels --force-reinstall \
        --no-cache-dir --no-deps "$@" > out 2> err
}

# The launcher must not find a program that is installed on this computer.
pcollsim=$PWD/alone
printf '#!/bin/sh\nPATH=/nonexistent exec "%s" "$@"\n' "$scripts/pcollsim" > alone
chmod +x alone

# Like the CMake of PyPI, this one imports a module that the isolation of the build hides.
cat > tools/cmake << END
#!/bin/sh
"$scripts/python" -c 'import pip' && exec "$(command -v cmake)" "\$@"
END
chmod +x tools/cmake
PATH=$PWD/tools:$PATH CMAKE_BUILD_TYPE=Debug pip_install "$tree"
call 0 --version
says_only out 'optimised: 1'

# A failed build does not install the program of the previous one.
echo '#error The compiler is too old.' >> "$tree/main.c"
pip_install "$tree"
call 1 --version
says err 'main.c:3:.*The compiler is too old'
compgen -G 'environment/lib/*/site-packages/pcoll_torch/libgate.so' || fail "libgate.so is missing"

# attach() names the compiler that its library needs. The default is cc, whichever built Python.
printf '#!/bin/sh\nexec "%s" -U__GNUC__ -D__GNUC__=15 "$@"\n' "$(command -v cc)" > tools/cc
chmod +x tools/cc
CC='' PATH=$PWD/tools:$PATH pip_install "$tree"
! "$scripts/python" -c 'import runpy, sys; runpy.run_path(sys.argv[1])["_load"]()' \
    environment/lib/*/site-packages/pcoll_torch/gate.py 2> err || fail "GCC 15 built libgate.so"
says err '^ImportError: attach.* needs GCC 16'

rm tools/{cc,cmake}
ln -s "$BASH" tools/bash
PATH=$PWD/tools pip_install "$tree"
call 1 --version
says err '^CMake .* is missing'

pip_install --editable "$tree"
call 1 --version
says err 'bootstrap.sh build. in .*/a checkout'
ln -s "$PCS_BUILD/pcollsim" "$tree/build"
call 0 run small.yaml
exit "$failed"
