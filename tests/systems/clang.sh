# Clang 22 builds the program without a warning, and it gives the results of this build.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
# shellcheck source=tests/systems/main_job.sh
. "$PCS_SOURCE/tests/systems/main_job.sh"

CC=clang-22 CXX=clang++-22 CMAKE_BUILD_PARALLEL_LEVEL=2 \
    bash "$PCS_SOURCE/cmake/install_program.sh" "$PWD/build" "$PWD/prefix" -D PCS_WERROR=ON > out 2>&1
pcollsim=$PWD/prefix/bin/pcollsim
main_job "$PWD/prefix" smpi
exit "$failed"
