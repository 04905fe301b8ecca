# Every C file is as clang-format 14 writes it with the tree's .clang-format. Other versions, such as
# Debian 13's, write some lines otherwise: they are not asked.
# To put a file right: clang-format -i FILE
set -eu
cd "$PCS_SOURCE"
format=$(command -v clang-format-14 || command -v clang-format) || {
    echo "FAILED: there is no clang-format"
    exit 1
}
"$format" --version | grep -q ' version 14\.' || {
    echo "SKIPPED: only clang-format 14 is asked, not $("$format" --version)"
    exit 77
}
files=$(find sim platforms workloads analysis tests -path 'tests/releases/[0-9]*' -prune -o -name '*.[ch]' -print | sort)
[ "$(echo "$files" | wc -l)" -ge 50 ] || {
    echo "FAILED: the C files were not found"
    exit 1
}
wrong=$(echo "$files" | tr '\n' '\0' | xargs -0 "$format" --dry-run 2>&1 |
    sed -n 's/^\([^:]*\):[0-9]*:[0-9]*: warning:.*/\1/p' | sort -u)
[ -z "$wrong" ] || {
    echo "FAILED: not as clang-format writes it:"
    echo "$wrong"
    exit 1
}
