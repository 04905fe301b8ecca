# The last tables of two pages are what `pcollsim info` says. PCS_UPDATE_GOLDEN=1 writes them anew.
set -eu

# generate PAGE HEADING SECTION RULE EXPRESSION keeps the page up to the heading of its table.
generate() {
    local page=$PCS_SOURCE/docs/reference/$1
    sed "/^$2\$/q" "$page" > page.md
    echo "$4" >> page.md
    "$PCS_BUILD/pcollsim" info "$3" | sed -E "$5" >> page.md
    if [ "${PCS_UPDATE_GOLDEN:-0}" = 1 ]; then
        cp page.md "$page"
    else
        diff -u "$page" page.md
    fi
}

code='`'
generate caveats.md '| name | meaning |' caveats '|---|---|' \
    "s/^ +([^ ]+) +(.*)/| $code\\1$code | \\2 |/"
# The columns of summary.csv have their definitions on the page of result folders.
columns=$(sed -n '/^## summary.csv/,/^## steps.csv/p' "$PCS_SOURCE/docs/reference/result-folder.md" |
    cut -s -d '|' -f 2 | grep -oE '[a-z][a-z0-9_]+' | paste -s -d '|')
generate metrics.md '| metric | unit | meaning |' figures '|---|---|---|' \
    "/^ +($columns) /d; /^(For a column|$)/d; s/^ +([^ ]+) +([^ ]+) +(.*)/| $code\\1$code | \\2 | \\3 |/"
