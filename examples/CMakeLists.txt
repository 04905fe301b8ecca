# The example against an installed pcoll; with the MPI that CMake finds, or for SMPI:
# SMPI_PRETEND_CC=1 cmake -D CMAKE_C_COMPILER=smpicc ...
cmake_minimum_required(VERSION 3.25...4.4)
project(eager_sgd LANGUAGES C)
find_package(pcoll REQUIRED)
add_executable(eager_sgd eager_sgd.c)
target_link_libraries(eager_sgd PRIVATE pcoll::pcoll)
