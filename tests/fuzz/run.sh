#!/bin/bash
# Usage: tests/fuzz/run.sh NAME [SECONDS [LIBFUZZER_ARGUMENT...]]
#
# Fuzzes the harness tests/fuzz/NAME.c under the address and undefined-behaviour sanitizers, by
# default for ten minutes. It needs the packages of the tests, and clang-22 and libclang-rt-22-dev.
#
# The harness's comment lines "Seeds:" list the files that start the corpus, as patterns relative to
# the source tree. The corpus and any failing input (crash-*) stay in $FUZZ_DIR/NAME, by default
# build/fuzz/NAME.
set -euo pipefail
cd "$(dirname "$0")/../.."
name=${1:-}
harness=tests/fuzz/$name.c
if [ ! -f "$harness" ]; then
    echo "usage: $0 NAME [SECONDS], where NAME.c is one of:" tests/fuzz/*.c >&2
    exit 2
fi
top=${FUZZ_DIR:-build/fuzz}
work=$top/$name
mkdir -p "$work/corpus"

# seeds: the files that the harness lists.
seeds() {
    sed -n 's|^[ /*]*Seeds: ||p' "$harness" | tr ' ' '\n' | while read -r pattern; do
        compgen -G "$pattern"
    done | xargs -r -I{} find {} -type f
}

CC=clang-22 CXX=clang++-22 cmake --preset sanitizers -B "$top/build" --log-level=WARNING \
    -D PCS_SANITIZER=fuzzer,address,undefined -D CMAKE_DISABLE_FIND_PACKAGE_MPI=ON
cmake --build "$top/build" --target "fuzz_$name"
cp -f "$top/build/tests/fuzz/fuzz_$name" "$work/fuzzer"

seeds | while read -r seed; do cp "$seed" "$work/corpus/${seed//\//_}"; done
cd "$work"
exec ./fuzzer corpus -max_total_time="${2:-600}" -timeout=30 -print_final_stats=1 "${@:3}"
