# pcollsim platform replaces its own earlier outputs, but no input and no file of another kind.
set -eu
# shellcheck source=tests/helpers/checks.sh
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

echo 'model: flat' > my.yaml
echo 'my notes' > notes.txt
ln -s my.yaml link
cksum my.yaml notes.txt > before
for output in my.yaml ./my.yaml link; do
    call 2 platform my.yaml --ranks 4 -o $output
    says err 'it is an input'
done
call 2 platform my.yaml --ranks 4 -o new.xml --hostfile notes.txt
says err 'will not replace notes\.txt'
call 2 platform my.yaml --ranks 4 -o new.xml --hostfile ./new.xml
says err 'two outputs'
[ ! -e new.xml ] || fail "a refused command wrote new.xml"
cksum my.yaml notes.txt | cmp - before || fail "a user's file was changed"

call 0 platform my.yaml --ranks 4000 -o new.xml --hostfile hosts
ln -s new.xml current.xml
call 0 platform aries --ranks 4 -o current.xml --hostfile hosts
says new.xml dragonfly
says hosts '^nid3$'
exit "$failed"
