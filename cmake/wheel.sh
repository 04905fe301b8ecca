# wheel.sh WORK OUTPUT builds a wheel with pcoll_torch and the program pcollsim in the directory OUTPUT.
#
# The tools and the libraries come from conda-forge, whose sysroot has glibc 2.28, so the wheel does
# not depend on the system that built it. WORK keeps them for the next build.
set -eu
source=$(cd "$(dirname "$0")/.." && pwd)
mkdir -p "$1" "$2"
work=$(cd "$1" && pwd)
output=$(cd "$2" && pwd)
environment=$work/environment
processor=$(uname -m)
subdir=linux-${processor/x86_64/64}
platform=manylinux_2_28_$processor

# copy_header NAME: conda-forge lacks the two header libraries, and the compiler ignores /usr/include.
copy_header() {
    for directory in ~/.local/include /usr/local/include /usr/include; do
        if [ -e "$directory/$1" ]; then
            cp -RLp "$directory/$1" "$environment/include"
            return
        fi
    done
    echo "wheel.sh: $1 is not in ~/.local/include or /usr/include; see docs/start/installing.md" >&2
    exit 1
}

bash "$source/cmake/conda_environment.sh" "$environment" "gcc_$subdir=16" "gxx_$subdir=16" \
    "sysroot_$subdir=2.28" gsl libboost-devel yaml libmd util-linux zlib pkg-config cmake=4.4 ninja \
    auditwheel patchelf python-build setuptools wheel
copy_header Random123
export PATH="$environment/bin:$PATH" PKG_CONFIG_LIBDIR="$environment/lib/pkgconfig"
export CC=$processor-conda-linux-gnu-gcc CXX=$processor-conda-linux-gnu-g++
unset CFLAGS CXXFLAGS CPPFLAGS LDFLAGS PKG_CONFIG_PATH PYTHONPATH
rm -rf "$work/program" "$work/plain"

# auditwheel bundles the shared libraries, but it would leave zlib and the C++ library to the system,
# and the shared GSL would bring all of OpenBLAS. These three are therefore linked statically.
CMAKE_BUILD_PARALLEL_LEVEL=${PCS_JOBS:-2} bash "$source/cmake/install_program.sh" \
    "$work/build" "$work/program" --log-level=WARNING -D CMAKE_PREFIX_PATH="$environment" \
    -D CMAKE_DISABLE_FIND_PACKAGE_SMPI=ON -D CMAKE_DISABLE_FIND_PACKAGE_MPI=ON \
    -D CMAKE_EXE_LINKER_FLAGS="-static-libstdc++ -static-libgcc" \
    -D GSL_ROOT_DIR="$environment" -D GSL_LIBRARY="$environment/lib/libgsl.a" \
    -D GSL_CBLAS_LIBRARY="$environment/lib/libgslcblas.a" \
    -D pkgcfg_lib_ZLIB_z="$environment/lib/libz.a"
python "$source/cmake/wheel_notices.py" write "$environment" "$work/program/notices"

PCS_PROGRAM_PREFIX=$work/program LDSHARED="$CC -shared" CFLAGS=-O2 \
    python -m build --no-isolation --outdir "$work/plain" "$source" > "$work/build.log" 2>&1 || {
    cat "$work/build.log" >&2
    exit 1
}
# This fails if any part needs more than the platform guarantees.
auditwheel repair --plat "$platform" --only-plat --wheel-dir "$work/plain/repaired" "$work"/plain/*.whl
python "$source/cmake/wheel_notices.py" check "$work"/plain/repaired/*.whl
cp "$work"/plain/repaired/*.whl "$output"
