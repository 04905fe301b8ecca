# pip compiles the program from a git URL in an isolated build, and uninstalls all of it.
# tests/bindings/torch/test_install.py covers the installations that get no program.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
# shellcheck source=tests/systems/main_job.sh
. "$PCS_SOURCE/tests/systems/main_job.sh"
unset "${!GIT_@}"

# The repository holds only the files of the sdist, so that one build tests both forms.
mkdir tree repository "temporary files"
tar -C "$PCS_SOURCE" -c --exclude=./build --exclude=./.git --exclude='*.egg-info' . | tar -C tree -x
/usr/bin/python3 -m build --sdist --no-isolation tree > out 2> err
tar -C repository -xf tree/dist/*.tar.gz --strip-components=1 --no-same-owner
git -C repository init --quiet
git -C repository add .
git -C repository -c user.name=test -c user.email=test@example.org commit -q --no-gpg-sign -m Test

/usr/bin/python3 -m venv "an environment"
scripts="$PWD/an environment/bin"
package=$(echo "$PWD/an environment"/lib/*/site-packages)/pcollsim
find "an environment" | sort > before
TMPDIR="$PWD/temporary files" "$scripts/pip" install --no-index --no-deps --no-cache-dir \
    --find-links /usr/share/python-wheels "git+file://$PWD/repository" > out 2> err
rm -rf tree repository "temporary files"

# The program needs this computer's libraries, so the tag must not promise manylinux.
says "$package"/../pcoll_torch-*.dist-info/WHEEL "^Tag: cp39-abi3-linux_$(uname -m)\$"
pcollsim=$scripts/pcollsim
PATH=$PCS_BUILD:$PATH call 0 --data
equal "$(cat out)" "$("$PCS_BUILD/pcollsim" --data)"
# This link takes precedence over any pcollsim that is installed on this computer.
mkdir first
ln -s "$package/bin/pcollsim" first
PATH=$PWD/first:$PATH main_job "$package" smpi

PATH=/nonexistent "$pcollsim" --python-path > out
equal "$(cat out)/pcollsim" "$package"
PATH=/nonexistent "$scripts/python" - > out 2> err << 'END' || fail "the Python interface"
import pcollsim
from pcollsim.policy import Wait
assert pcollsim.run("small.yaml", policy=lambda past: Wait(8)).summary["active_min"] == 8
END
# A wheel cannot hold the symbolic links of a shared library, so they must have become files.
identical "$package/lib/libpcoll-smpi.so" "$package/lib/libpcoll-smpi.so.1"

"$scripts/pip" uninstall --quiet --yes pcoll-torch
find "an environment" | sort | diff before - || fail "pip did not remove these files"
exit "$failed"
