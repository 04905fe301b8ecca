set -eu
rm -rf ./*
PATH=$PCS_BUILD:$PATH python3 -B "$PCS_SOURCE/tests/compare/agreement.py"
