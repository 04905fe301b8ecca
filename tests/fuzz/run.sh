#!/bin/bash
# Usage: tests/fuzz/run.sh NAME [SECONDS [LIBFUZZER_ARGUMENT...]]
#
# Fuzzes the harness tests/fuzz/NAME.c under the address and undefined-behaviour sanitizers, by
# default for ten minutes. It needs the packages clang and libclang-rt-dev.
#
# Comment lines of the harness list files, as patterns relative to the source tree: "Sources:" are
# compiled with it, in addition to sim/base, and "Seeds:" start the corpus. The corpus and
# any failing input (crash-*) stay in $FUZZ_DIR/NAME, by default build/fuzz/NAME.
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
mkdir -p "$work/corpus" "$top/objects"

# listed KEY: the files that the harness lists after "KEY:".
listed() {
    sed -n "s|^[ /*]*$1: ||p" "$harness" | tr ' ' '\n' | while read -r pattern; do
        compgen -G "$pattern"
    done | xargs -r -I{} find {} -type f
}

flags=(-I. -O1 -g '-fsanitize=fuzzer,address,undefined' -fno-sanitize-recover=all)
read -ra includes < <(pkg-config --cflags smartcols)
flags+=("${includes[@]}")
compiler=(clang)
if command -v ccache > /dev/null; then compiler=(ccache clang); fi
objects=()
while read -r source; do
    objects+=("$top/objects/${source//\//_}.o")
    standard=gnu11
    if [[ $source = *.cpp ]]; then standard=c++17; fi
    "${compiler[@]}" -std=$standard "${flags[@]}" -c "$source" -o "${objects[-1]}"
done < <({ echo "$harness"; find sim/base/{csv,system,text,yaml} -name '*.c'; listed Sources; } | sort -u)
read -ra libraries < <(pkg-config --libs gsl smartcols zlib yaml-0.1)
clang "${flags[@]}" "${objects[@]}" "${libraries[@]}" -o "$work/fuzzer"

listed Seeds | while read -r seed; do cp "$seed" "$work/corpus/${seed//\//_}"; done
cd "$work"
exec ./fuzzer corpus -max_total_time="${2:-600}" -timeout=30 -print_final_stats=1 "${@:3}"
