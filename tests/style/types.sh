# Runs mypy on Python code other than tests. Most of its time goes to reading PyTorch.
set -eu
cd "$PCS_SOURCE"
. tests/style/linted_files.sh

linted_files '*.py' | grep -v '^tests/' |
    xargs mypy --cache-dir "$PCS_BUILD/mypy" --disallow-untyped-defs --disallow-incomplete-defs \
        --ignore-missing-imports
