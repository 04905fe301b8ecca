# Usage: commands.sh RELEASE [pytorch | frameworks]
# Scripts and stored data of every release keep working. Each directory here holds files that one
# release wrote and, in commands.txt, command lines that passed with it. Never edit them to pass.
#
# The lines under the heading "pcoll_torch" run only with the argument pytorch, and those of
# commands-frameworks.txt with the argument frameworks.
set -eu
release=$1
directory=$PCS_SOURCE/tests/releases/$release
rm -rf ./*
PREFIX=$(mktemp -d) # without blanks, since the lines split the output of pkg-config
trap 'rm -rf "$PREFIX"' EXIT
export SOURCE=$PCS_SOURCE BUILD=$PCS_BUILD PREFIX PATH=$PCS_BUILD:$PATH LC_ALL=C.UTF-8
cmake --install "$BUILD" --prefix "$PREFIX" --component pcoll > install.log

cp -r "$directory" .
cp "$SOURCE/tests/releases/same.py" "$release"
# SimGrid 4 itself crashes on the fat trees that 0.1.0 wrote; docs/maintainers/upgrading.md gives this step.
if [ "$release" = 0.1.0 ] && pcollsim info versions | grep -Eq 'SimGrid +4'; then
    sed -i 's|<cluster |<zone id="top" routing="Full">&|; s|</platform>|</zone>&|' \
        "$release/platforms/tree.xml"
fi
file=commands.txt wants_pytorch=0
case ${2:-} in
    pytorch) wants_pytorch=1 ;;
    frameworks)
        file=commands-frameworks.txt
        PYTHON=$(bash "$SOURCE/tests/bindings/torch/conda_python.sh" current -c 'import sys; print(sys.executable)')
        export PYTHON
        ;;
esac

passed=0 failed=0
while read -r number line; do
    if (cd "$release" && bash -o pipefail -c "$line") > output 2>&1 < /dev/null; then
        passed=$((passed + 1))
    else
        failed=$((failed + 1))
        echo "FAILED at tests/releases/$release/$file:$number: $line"
        tail -n 10 output
    fi
done < <(awk -v wanted=$wants_pytorch '/^#/ { is_pytorch = $0 == "# pcoll_torch"; next }
    is_pytorch == wanted { print NR, $0 }' "$directory/$file")
echo "$passed of $((passed + failed)) command lines work"
[ "$failed" = 0 ] && [ "$passed" -gt 0 ]
