# CMake refuses an old compiler, and keeps the arguments in CC and CXX, as in "ccache g++".
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

configure() {
    cmake -S "$PCS_SOURCE" -B build --fresh -D PCS_BUILD_TESTING=OFF \
        -D CMAKE_EXPORT_COMPILE_COMMANDS=ON -DCMAKE_DISABLE_FIND_PACKAGE_{MPI,SMPI}=ON > out 2> err
}
cc=${CC:-cc} cxx=${CXX:-c++}
version_15='-U__GNUC__ -D__GNUC__=15 -U__clang_major__'

! CC="$cc $version_15" configure || fail "an old C compiler was accepted"
says err 'needs GCC 16 or newer'
! CXX="$cxx $version_15" configure || fail "an old C++ compiler was accepted"
says err 'needs GCC 16 or newer'

CXX="env $cxx -DUSERS_FLAG" configure || fail "a compiler with a launcher was refused"
grep '"command": .*\.cpp"' build/compile_commands.json > commands
says commands '/env .* -DUSERS_FLAG '

# Each compilation checks again, because a launcher may find an older compiler by then.
command=$(python3 -c 'import json; print(next(entry["command"] for entry in
    json.load(open("build/compile_commands.json")) if entry["file"].endswith(".cpp")))')
! sh -c "$command $version_15 -fsyntax-only" 2> err || fail "an old compiler was used"
says err 'needs GCC 16 or newer'
exit "$failed"
