# An installation is whole: nothing in it names the folders it was built from, and it can be moved.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

cmake --install "$PCS_BUILD" --prefix "$PWD/first" > log || {
    fail "cmake --install"
    tail log
}
mv first 'a [new] prefix'
if grep -rl --exclude-dir=doc -e "$PCS_SOURCE" 'a [new] prefix'; then fail "these files name the source folder"; fi
pcollsim="$PWD/a [new] prefix/bin/pcollsim"
call 0 --data
[ "$(cat out)" = "$PWD/a [new] prefix/share/pcollsim" ] || fail "the data is in $(cat out)"
(cd 'a [new] prefix/share/doc/pcollsim' && python3 "$PCS_SOURCE/tests/style/links.py") ||
    fail "the installed manual has broken links"

# Programs, presets, published values, workloads, plots.
small_scenario
call 0 run microbench --set steps=2 --set platform.preset=edison-like -o built-in
call 2 run small.yaml --platform nope
says err 'expected one of a100-hdr, '
call 0 run small.yaml --machine smpi -o smpi
call 0 sweep knee --list
[ -x 'a [new] prefix/share/pcollsim/workloads/studies/stragglers.py' ] || fail "the gallery's script is missing"
[ -x 'a [new] prefix/share/pcollsim/workloads/studies/learning.py' ] || fail "the learning study's script is missing"
call 0 platform flat --set platform.links=edr --ranks 2 --check
call 0 info experiments
says out '^  microbench  '
call 0 report smpi --format html -o report.html

bash -n 'a [new] prefix/share/bash-completion/completions/pcollsim' || fail "completion for bash"
# complete WORD...: what bash offers for the last word
complete() {
    PATH="$PWD/a [new] prefix/bin:$PATH" bash -c '. "$0"; COMP_WORDS=(pcollsim "$@"); COMP_CWORD=$#; _pcollsim
        echo "${COMPREPLY[*]}"' 'a [new] prefix/share/bash-completion/completions/pcollsim' "$@"
}
[ "$(complete re)" = report ] || fail "re: $(complete re)"
[ "$(complete run --fo)" = --force ] || fail "run --fo: $(complete run --fo)"
[ "$(complete run microb)" = microbench ] || fail "run microb: $(complete run microb)"
[ "$(complete run smal)" = small.yaml ] || fail "run smal: $(complete run smal)"
if command -v zsh > /dev/null; then
    zsh -n 'a [new] prefix/share/zsh/site-functions/_pcollsim' || fail "completion for zsh"
fi
exit $failed
