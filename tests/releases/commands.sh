# Usage: commands.sh RELEASE...
# Scripts and stored data of every release keep working. Each directory here holds files that one
# release wrote and, in commands.txt, command lines that passed with it. Never edit them to pass.
set -eu
rm -rf ./*
PREFIX=$(mktemp -d) # without blanks, since the lines split the output of pkg-config
trap 'rm -rf "$PREFIX"' EXIT
export SOURCE=$PCS_SOURCE BUILD=$PCS_BUILD PREFIX PATH=$PCS_BUILD:$PATH LC_ALL=C.UTF-8
cmake --install "$BUILD" --prefix "$PREFIX" --component pcoll > install.log

passed=0 failed=0
for release; do
    directory=$SOURCE/tests/releases/$release
    cp -r "$directory" .
    cp "$SOURCE/tests/releases/same.py" "$release"
    # SimGrid 4 itself crashes on the fat trees that 0.1.0 wrote; docs/upgrading.md gives this step.
    if [ "$release" = 0.1.0 ] && pcollsim info versions | grep -Eq 'SimGrid +4'; then
        sed -i 's|<cluster |<zone id="top" routing="Full">&|; s|</platform>|</zone>&|' \
            "$release/platforms/tree.xml"
    fi
    while IFS= read -r line; do
        if (cd "$release" && bash -o pipefail -c "$line") > output 2>&1 < /dev/null; then
            passed=$((passed + 1))
        else
            failed=$((failed + 1))
            echo "FAILED, release $release: $line"
            tail -3 output
        fi
    done < <(grep -v '^#' "$directory/commands.txt")
done
echo "$passed of $((passed + failed)) command lines work"
[ "$failed" = 0 ] && [ "$passed" -gt 0 ]
