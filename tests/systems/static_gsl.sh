# Where libgslcblas.so is a link to another BLAS, as in conda's environments, GSL is linked statically.
set -eu
rm -rf ./*
mkdir lib
touch lib/{libgsl.so,libgsl.a,libgslcblas.a,libgslcblas.so.0.0.0,libopenblas.so.0}

# linked TARGET prints GSL's libraries in the program's link command if libgslcblas.so leads there.
linked() {
    ln -sf "$1" lib/libgslcblas.so
    cmake -S "$PCS_SOURCE" -B build -G 'Unix Makefiles' -D PCS_BUILD_TESTING=OFF \
        -D CMAKE_DISABLE_FIND_PACKAGE_MPI=ON -D CMAKE_DISABLE_FIND_PACKAGE_SMPI=ON \
        -D GSL_LIBRARY="$PWD/lib/libgsl.so" -D GSL_CBLAS_LIBRARY="$PWD/lib/libgslcblas.so" > log
    find build -path '*/pcollsim.dir/link.txt' -exec grep -oE 'libgsl[a-z]*\.(a|so)' {} + |
        sort -u | xargs
}
set -x
[ "$(linked libopenblas.so.0)" = 'libgsl.a libgslcblas.a' ]
[ "$(linked libgslcblas.so.0.0.0)" = 'libgsl.so libgslcblas.so' ]
