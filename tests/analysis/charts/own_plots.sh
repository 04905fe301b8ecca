# The scripts of docs/guides/sweeps.md run as they are written, and their pictures hold the data.
# A missing tool fails the test; `./bootstrap.sh test-long` installs them all.
set -eu
rm -rf ./*
PATH="$PCS_BUILD:$PATH"
export MPLCONFIGDIR=$PWD/matplotlib

# block LANGUAGE: the page's code in that language.
block() {
    awk -v start="\`\`\`$1" '/^## Extend/ { exit } /^```/ { inside = $0 == start; next } inside' "$PCS_SOURCE/docs/guides/sweeps.md"
}

# Debian's packages belong to its own Python, which may not be the first in PATH.
python=python3
"$python" -c 'import matplotlib, pandas' 2> /dev/null || python=/usr/bin/python3

block sh | bash -e
block python | "$python" -
python3 -B "$PCS_SOURCE/tests/analysis/charts/picture_data.py" wide.csv tradeoff.svg
