# Runs ShellCheck and flake8 on scripts and tests.
set -eu
cd "$PCS_SOURCE"
. tests/style/linted_files.sh
failed=0

linted_files '*.sh' | xargs shellcheck --shell=bash --external-sources || failed=1
linted_files '*.py' | xargs flake8 || failed=1
exit "$failed"
