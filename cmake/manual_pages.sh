#!/bin/sh
# Manual pages of pcollsim and each of its commands, from what --help prints.
# usage: manual_pages.sh PROGRAM FOLDER
set -eu
version=$("$1" --version)
folder=$2
cd "$(dirname "$1")" # help2man has a shell read its command: there may be blanks in the path
program=./$(basename "$1")
commands=$("$program" --help | sed -n '/^Commands:/,/^$/s/^  \(.*[^ ]\)   *\(.*\)/\1:\2/p')
names="pcollsim
$(echo "$commands" | sed 's/:.*//; s/ /-/; s/^/pcollsim-/')"
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

# Prints the sections that help2man would leave out, or whose lines it would join.
sections() { # NAME
    sed -n '/^Examples:/,$ {
        s/^  //; s/\\/\\e/g; s/-/\\-/g'"; s/'/\\\\(aq/g"'
        s/^Examples:/[EXAMPLES]\n.nf/; $s/$/\n.fi/; p
    }' "$work/help"
    echo '[EXIT STATUS]'
    "$program" --help | sed -n '/^Exit status:/,/^$/s/^  \([0-9]\)  /.TP\n.B \1\n/p'
    echo '[SEE ALSO]'
    echo "$names" | sed "/^$1\$/d" | sed 's/-/\\-/g; s/.*/.BR & (1),/; $s/,$//'
}

page() { # NAME SUMMARY COMMAND
    # shellcheck disable=SC2086 # a command can have two words
    "$program" $3 --help > "$work/help"
    sections "$1" > "$work/sections"
    help2man --no-info --name "$2" --version-string "$1 ${version#* }" --include "$work/sections" \
        --help-option "--help | sed '/^Exit status:/,\$d; /^Examples:/,\$d'" \
        --output "$work/page" "$program $3"
    # Hyphenation would break the names of keys and options.
    sed 's/^\.TH .*/.nr HY 0\n.ds AD l\n&\n.nh\n.ad l/' "$work/page" > "$folder/$1.1"
}

page pcollsim 'simulator of collectives that do not wait for late ranks' ''
echo "$commands" | while IFS=: read -r command summary; do
    page "pcollsim-$(echo "$command" | tr ' ' -)" "$summary" "$command"
done
