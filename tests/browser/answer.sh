# The page of each kind of answer in a real browser. The names of files are markup.
set -eu
. "$PCS_SOURCE/tests/browser/needs.sh"

markup="<img src=x onerror=alert(1)>&amp;\"'"

# answer NAME EXPRESSION: compares rules for 16 ranks, whose steps are as long as the expression says.
answer() {
    local file="$1$markup.csv"
    awk 'BEGIN { srand(1); print "rank,step,seconds"
        for (step = 0; step < 40; step++)
            for (rank = 0; rank < 16; rank++) print rank "," step "," '"$2"' }' > "$file"
    mkdir "$1"
    call 0 compare "$file" -o "$1"
    pages+=("$1/compare.html" "$3" "quorum 50%\s+$(awk -F, '/^quorum 50%/ { printf "%.1f", 100 * $2 }' "$1/compare.csv")")
}
pages=()
answer gain '1 - log(1 - rand())' '^Waiting for .* gives \d+ to \d+.% more samples per hour'
answer wait '1 + rand() / 20' '^Keep waiting for all: '
answer fix '(1 + rand() / 20) * (1 + (rank == 5))' '^Fix rank 5'
answer stages '(1 + rand() / 20) * (1 + (rank >= 8))' '^Even out ranks 8 to 15'
answer stall '1 + rand() / 20 + 20 * (rank == 5 && step == 9)' '^Letting late ranks skip may give'

# The transfer takes most of each logged step, so the overlap matters and the gain is a range.
awk 'BEGIN { srand(1); print "rank,step,compute_s,comm_s,step_s"
    for (i = 0; i < 160; i++) {
        own = (1 + rand() / 20) * (1 + (i % 4 == 2))
        print i % 4 "," int(i / 4) "," own "," 5 - own ",5"
    } }' > "range$markup.csv"
mkdir range
call 0 compare "range$markup.csv" --rules 'quorum 50%' -o range
says out '^Fix rank 2: [0-9]+ to [0-9]+ % more'
pages+=(range/compare.html '^Fix rank 2: [0-9]+ to [0-9]+' 'quorum 50%')

# extreme NAME RANK EXPRESSION OPTION...: a page whose labels need unusually much room.
extreme() {
    awk 'BEGIN { srand(1); print "rank,step,seconds"
        for (step = 0; step < 12; step++)
            for (rank = 0; rank < 6; rank++) print '"$2"' "," step "," '"$3"' }' > "$1.csv"
    call 0 compare "$1.csv" -o "$1" "${@:4}"
    pages+=("$1/compare.html")
}
pages+=(--)
extreme names '"gpu-node-WWW-計算.cluster.example.org-" rank' '0.4 + 0.4 * rand()' \
    --rules 'quorum 50% max_staleness=2 sync_period=16 grace=12.5ms schedule=recursive-doubling'
extreme days 'rank * 100000' '40000 + 9000 * rand() + 900000 * (rank == 2 && step == 9)'
extreme nanoseconds rank '1e-7 * (1 + rand() / 9 + 300 * (rank == 3))' --gradient 8
[ $failed = 0 ] || exit 1
exec /usr/bin/python3 "$PCS_SOURCE/tests/browser/pages.py" "${pages[@]}"
