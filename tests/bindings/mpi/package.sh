# package.sh MPI: the library builds alone for one compiler wrapper, and its CMake package and
# pkg-config file serve a C project compiled by the wrapper and a project that has only C++.
set -eux
mpi=$1
rm -rf ./*
cmake -S "$PCS_SOURCE" -B alone -D PCS_LIBRARY_ONLY=ON -D "MPI_C_COMPILER=$PCS_MPICC" \
    -D CMAKE_BUILD_TYPE=None -DCMAKE_DISABLE_FIND_PACKAGE_{SMPI,GSL,Boost,PkgConfig}=ON > log
grep -q '^-- Left out: --machine smpi' log
cmake --build alone > log
cmake --install alone --prefix "$PWD/prefix" > log

export PKG_CONFIG_PATH=prefix/lib/pkgconfig CMAKE_PREFIX_PATH="$PWD/prefix"
test -f "$(pkg-config --variable libdir "pcoll-$mpi")/libpcoll-$mpi.so.1"
test -f "$(pkg-config --variable includedir "pcoll-$mpi")/pcoll.h"

CC=$PCS_MPICC cmake -S "$PCS_SOURCE/examples" -B wrapped > log
cmake --build wrapped > log

mkdir cxx
cat > cxx/CMakeLists.txt << 'END'
cmake_minimum_required(VERSION 3.25)
project(user CXX)
find_package(pcoll 1.0 REQUIRED)
add_executable(user user.cpp)
target_link_libraries(user PRIVATE pcoll::static)
END
cat > cxx/user.cpp << 'END'
#include <pcoll.h>
int main()
{
    pcoll *sums;
    return pcoll_open(MPI_COMM_WORLD, 1, MPI_FLOAT, nullptr, &sums) != PCOLL_ERR_NO_MPI;
}
END
cmake -S cxx -B cxx/build -D "MPI_CXX_COMPILER=${PCS_MPICC/mpicc/mpicxx}" > log
cmake --build cxx/build > log
cxx/build/user

# One error lists all missing dependencies. SimGrid is not among them.
if cmake -S "$PCS_SOURCE" -B whole -DCMAKE_DISABLE_FIND_PACKAGE_{SMPI,GSL,Boost,MPI}=ON > log 2> err; then
    exit 1
fi
test "$(grep -o 'Debian: [a-z-]*' err | xargs)" = 'Debian: libgsl-dev Debian: libboost-context-dev'
cmake -S "$PCS_SOURCE" -B whole -DCMAKE_DISABLE_FIND_PACKAGE_{GSL,Boost}=OFF -D PCS_HELP2MAN=OFF > log
grep -q '^-- Left out: the manual pages' log
grep -q '^-- Left out: the tests' log
