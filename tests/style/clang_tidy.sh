# Runs clang-tidy with the checks of .clang-tidy. Findings in exempt headers are not reported.
# With the argument "shallow", the analyzer gives up on a function after a fifteenth of its usual steps.
set -eu
cd "$PCS_SOURCE"
. tests/style/linted_files.sh

# As for clang-format, Debian 12's version decides: later ones add checks to the enabled groups.
version=$(clang-tidy --version)
if [[ $version != *'version 14.'* ]]; then
    echo "SKIPPED: the checks are those of clang-tidy 14"
    exit 77
fi
depth=()
if [ "${1:-}" = shallow ]; then
    depth=('--extra-arg='{-Xclang,-analyzer-config,-Xclang,max-nodes=15000})
fi
headers=$(linted_files '*.h' | paste -sd '|')

# check PATTERN STANDARD. This version knows C23 and C++23 only by the names of their drafts.
check() {
    linted_files "$1" |
        xargs -n 1 -P 2 clang-tidy --quiet -p "$PCS_BUILD" --warnings-as-errors='*' \
            --header-filter="($headers)\$" --extra-arg=-Wno-ignored-optimization-argument \
            --extra-arg="-std=$2" "${depth[@]}"
}

check '*.c' gnu2x
check '*.cpp' gnu++2b
