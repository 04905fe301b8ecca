# Runs clang-tidy with the checks of .clang-tidy. Findings in exempt headers are not reported.
set -eu
cd "$PCS_SOURCE"
. tests/style/linted_files.sh

# As for clang-format, Debian 12's version decides: later ones add checks to the enabled groups.
version=$(clang-tidy --version)
if [[ $version != *'version 14.'* ]]; then
    echo "SKIPPED: the checks are those of clang-tidy 14"
    exit 77
fi
headers=$(linted_files '*.h' | paste -sd '|')
{ linted_files '*.c' && linted_files '*.cpp'; } |
    xargs -n 1 -P 2 clang-tidy --quiet -p "$PCS_BUILD" --warnings-as-errors='*' \
        --header-filter="($headers)\$" --extra-arg=-Wno-ignored-optimization-argument
