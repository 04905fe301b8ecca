# With -ffast-math or -Ofast in the user's flags, NaN and tiny numbers still work. A probe is
# compiled and linked with the options of the project's own targets.
set -eu
rm -rf ./*
cat > probe.c << 'END'
#include <float.h>
#include <math.h>

int main(void)
{
    volatile double unknown = NAN, least = DBL_MIN, third = 1.0 / 3, three = 3;

    return !isnan(unknown) + 2 * !(least / 2 > 0) + 4 * (third * three - 1 != 0);
}
END
cat > probe.cmake << 'END'
cmake_language(DEFER CALL add_executable probe "${CMAKE_BINARY_DIR}/../probe.c")
END
for flags in '-ffast-math -march=native' -Ofast; do
    cmake -S "$PCS_SOURCE" -B build -D PCS_LIBRARY_ONLY=ON -D PCS_BUILD_TESTING=OFF \
        -D CMAKE_DISABLE_FIND_PACKAGE_MPI=ON -D CMAKE_PROJECT_INCLUDE="$PWD/probe.cmake" \
        -D CMAKE_C_FLAGS="$flags" > log
    cmake --build build --target probe >> log
    build/probe || {
        echo "FAILED with $flags: code $?"
        exit 1
    }
done
