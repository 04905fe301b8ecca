# installed.sh MPI: an installed library and what a user does with it. The example is built with pkg-config and
# with CMake, learns, and ends where the simulated one does; calls.c keeps the header to its word.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
mpi=$1
rm -rf ./*
cmake --install "$PCS_BUILD" --component pcoll --prefix "$PWD/first" > log || fail "cmake --install"
mv first 'a prefix'
prefix="$PWD/a prefix"
export PKG_CONFIG_PATH="$prefix/lib/pkgconfig" LD_LIBRARY_PATH="$prefix/lib"

version=$(sed -n 's/^#define PCOLL_VERSION_[A-Z]* //p' "$prefix/include/pcoll.h" | paste -sd .)
[ "$version" = "$(pkg-config --modversion "pcoll-$mpi")" ] || fail "pcoll.h has the version $version"

# compile MPI FILE PROGRAM [OPTION...]: with the shared library, found by pkg-config
compile() {
    wrapper=$PCS_MPICC
    if [ "$1" = smpi ]; then wrapper=smpicc; fi
    flags=$(pkg-config --cflags --libs "pcoll-$1")
    file=$2 program=$3
    shift 3
    eval "$wrapper" -Wall -Wextra '"$file"' -o '"$program"' "$flags" '"$@"' || fail "cannot compile $program"
}
simulate() {
    "$PCS_SMPIRUN" -np 4 -platform platform.xml --log=root.thres:warning "$@"
}
run() {
    if [ "$mpi" = smpi ]; then simulate "$@"; else $PCS_LAUNCHER -n 4 "$@"; fi
}
# loss PROGRAM...: what it prints
loss() {
    "$@" | sed -n 's/^loss //p'
}
"$PCS_BUILD/pcollsim" platform flat --ranks 4 -o platform.xml

compile smpi "$PCS_SOURCE/examples/eager_sgd.c" simulated
simulated=$(loss simulate ./simulated)
compile "$mpi" "$PCS_SOURCE/examples/eager_sgd.c" eager_sgd
compiler="-DMPI_C_COMPILER=$PCS_MPICC"
if [ "$mpi" = smpi ]; then compiler=-DCMAKE_C_COMPILER=smpicc; fi
SMPI_PRETEND_CC=1 cmake -S "$PCS_SOURCE/examples" -B with-cmake "$compiler" \
    "-DCMAKE_PREFIX_PATH=$prefix" > log || fail "cmake"
cmake --build with-cmake > log || fail "cmake --build"
for program in ./eager_sgd with-cmake/eager_sgd; do
    loss=$(loss run "$program")
    # It begins at 17, and the noise in the data leaves 0.0017.
    awk -v loss="$loss" -v simulated="$simulated" \
        'BEGIN { exit !(loss > 0 && loss < 0.01 && loss < 2 * simulated && simulated < 2 * loss) }' ||
        fail "$program: loss '$loss', simulated '$simulated'"
done

compile "$mpi" "$PCS_SOURCE/tests/bindings/mpi/calls.c" calls
run ./calls > out || fail "calls"
says out '^all as it should be$'
run ./calls single > out || fail "calls single"
if [ "$mpi" = smpi ]; then says out '^done$'; else says out 'call MPI_Init_thread\(\) with MPI_THREAD_MULTIPLE'; fi
run ./calls late > out 2>&1 || true
says out 'no answer came within the time'

# Nothing but the functions of the header is visible, and nothing can be written to.
for library in "$prefix/lib/libpcoll-$mpi".so "$prefix/lib/libpcoll-$mpi".a; do
    dynamic=
    if [ "${library%.so}" != "$library" ]; then dynamic=-D; fi
    nm $dynamic -g --defined-only "$library" | awk 'NF == 3 { print $3 }' | sort > visible
    [ -s visible ] || fail "$library: no symbols"
    if grep -v '^pcoll_' visible; then fail "$library: these are visible"; fi
done
objdump -h "$prefix/lib/libpcoll-$mpi.a" | awk '$2 ~ /^\.(data|bss)$/ && $3 !~ /^0*$/' > globals
[ ! -s globals ] || fail "there are mutable globals"
man -l "$prefix/share/man/man3/pcoll.3" 2> errors > page || fail "man"
[ ! -s errors ] || fail "errors in the manual page"
for function in open sum post post_bucket wait rest drain pause next_step close close_all error version; do
    says page "^ *pcoll_$function\\(\\)\$"
done
exit $failed
