# Sourced by the linter tests, in the root of the source tree.

# linted_files PATTERN: the matching files, except those of exempt.txt and the stored releases.
linted_files() {
    {
        find . -maxdepth 1 -type f -name "$1" -printf '%P\n'
        find analysis benchmarks cmake examples platforms sim tests workloads \
            -path 'tests/releases/[0-9]*' -prune -o -type f -name "$1" -print
    } | sort | grep -vxFf tests/style/exempt.txt
}
