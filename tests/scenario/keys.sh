# The table of keys in docs/reference/scenario-keys.md, from its heading to the end, is what `pcollsim info keys` says.
# PCS_UPDATE_GOLDEN=1 writes it anew.
set -eu
page="$PCS_SOURCE/docs/reference/scenario-keys.md"

sed '/^## Families of kinds$/q' "$page" > page.md
"$PCS_BUILD/pcollsim" info keys | sed '1,/^All keys follow/d' | awk '
    BEGIN {
        name[1] = "partial"; kinds[1] = "solo, majority, quorum, backup-workers"
        name[2] = "global"; kinds[2] = "sync, the partial kinds, dense-ovlp, drop-compute, local-sgd, diloco"
        name[3] = "group"; kinds[3] = "wagma, hierarchical-sgd, gossip, d-psgd, sgp"
        name[4] = "sparse"; kinds[4] = "topka, topkdsa, gtopk, gaussiank, oktopk"
        print "\nThe tables abbreviate these families of kinds:\n"
        for (i = 1; i in name; i++)
            print "- *" name[i] " kinds*: " kinds[i]
    }
    function row() {
        for (i = 1; i in name; i++) {
            pattern = kinds[i]
            gsub(/, /, "(, | or )", pattern)
            sub(pattern, "the " name[i] " kinds", only)
        }
        if (match(only, /, the [a-z]* kinds$/))
            only = substr(only, 1, RSTART - 1) " or" substr(only, RSTART + 1)
        sub(/^collective.kind: /, "", only)
        sub(/train.model: hyperplane, softmax or perceptron/, "training", only)
        sub(/^a whole number from /, "", allowed)
        sub(/ to 214748364[67]/, " or more", allowed)
        sub(/^the name of a readable file/, "name of a file", allowed)
        sub(/^a time per byte or element/, "a time", allowed)
        sub(/^a plain number/, "a number", allowed)
        sub(/, such as 65536, 64KiB .*64000./, "", allowed)
        sub(/, such as 13.2GBps or 100Gbps/, "", allowed)
        sub(/^.distribution: constant, value: 0s.$/, "0s", standard)
        sub(/,? with its unit .*, such as [0-9.]*.s/, "", allowed)
        sub(/, or a mapping such as .distribution.*/, " or a delay model", allowed)
        sub(/, such as [0-9.]*, or in percent, such as [0-9]*%/, ", or a percentage", allowed)
        sub(/^a part from 0 to 1, or a percentage/, "a share", allowed)
        if (key) {
            n = ++count[section]
            condition[section, n] = only
            sharing[section, only]++
            start[section, n] = sprintf("| `%s` | %s", key, meaning)
            end[section, n] = sprintf(" | %s | %s |", allowed, standard)
        }
        only = ""
    }
    /^  [a-z]/ {
        row()
        key = $1
        section = key ~ /\./ ? substr(key, 1, index(key, ".") - 1) : "Top level"
        if (!(section in count)) {
            order[++sections] = section
            count[section] = 0
        }
        next
    }
    /^      allowed: / { sub(/^ *allowed: /, ""); allowed = $0; next }
    /^      default: / { sub(/^ *default: /, ""); standard = $0; next }
    /^      only with: / { sub(/^ *only with: /, ""); only = $0; next }
    /^      paid by: / { next }
    /^      / { sub(/^ */, ""); meaning = $0 }
    # A condition that at least three keys share gets its own table, and is stated above it.
    function shared(of, n) { return sharing[of, condition[of, n]] >= 3 ? condition[of, n] : "" }
    function rows(of, common,    n, own, shown) {
        for (n = 1; n <= count[of]; n++) {
            if (shared(of, n) != common)
                continue
            if (!shown++)
                print (common ? "\nThese apply only with " common ":\n" : "") \
                    "\n| key | meaning | values | default |\n|---|---|---|---|"
            own = condition[of, n] != common ? "; only with " condition[of, n] : ""
            print start[of, n] own end[of, n]
        }
    }
    function table(of,    n, done) {
        print "\n## " of
        rows(of, "")
        for (n = 1; n <= count[of]; n++)
            if (shared(of, n) && !done[shared(of, n)]++)
                rows(of, shared(of, n))
        delete count[of]
    }
    END {
        row()
        table("Top level"); table("collective"); table("workload")
        for (s = 1; s <= sections; s++)
            if (order[s] in count)
                table(order[s])
    }' >> page.md
if [ "${PCS_UPDATE_GOLDEN:-0}" = 1 ]; then
    cp page.md "$page"
else
    diff -u "$page" page.md
fi
