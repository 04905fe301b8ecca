# Presets of GPU clusters: how near `sync` comes to the published allreduces, what is printed, and what
# is refused with its reason.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*

# is_near PRESET SMALL_MEDIAN SMALL_WORST MIDDLE_MEDIAN MIDDLE_WORST: deviations allowed up to 16 KiB
# (in %), and from there to 128 MiB (median in %, worst as a factor). Above: 10 %, 25 %, and 15 % beyond 1 GiB.
is_near() {
    call 0 platform "$1" --check
    is_empty err
    sed -n 's/^ *\([0-9]*\) *\([0-9.]*\) us *\([0-9.]*\) us .*/\1 \2 \3/p; s/^\([0-9]*\) ranks, allreduce.*/run \1/p' out > runs
    awk -v limits="$2 $3 $4 $5" '
        function abs(x) { return x < 0 ? -x : x }
        function judge(part, median, worst,    i, j, n, t, most, list) {
            n = count[part]
            for (i = 1; i <= n; i++) {
                list[i] = abs(error[part, i])
                if (list[i] > most) most = list[i]
                for (j = i; j > 1 && list[j] < list[j - 1]; j--) { t = list[j]; list[j] = list[j - 1]; list[j - 1] = t }
            }
            t = (list[int((n + 1) / 2)] + list[int(n / 2) + 1]) / 2
            if (n && (t > median || most > worst)) { print run ": part " part ": median " t ", worst " most; bad = 1 }
            count[part] = 0
        }
        function judge_all() {
            judge(1, l[1], l[2]); judge(2, l[3], l[4]); judge(3, 10, 25); judge(4, 15, 15)
        }
        BEGIN { split(limits, l, " ") }
        $1 == "run" { judge_all(); run = $2; next }
        {
            part = $1 <= 16384 ? 1 : $1 <= 2^27 ? 2 : $1 <= 2^30 ? 3 : 4
            e = 100 * ($3 / $2 - 1)
            if (part == 2 && e < 0) e = 100 * ($2 / $3 - 1)
            error[part, ++count[part]] = e
            rows++
        }
        END { judge_all(); exit bad || rows < 12 }' runs > judged || fail "$1: $(cat judged)"
    says out "^worst: [0-9]* bytes on [0-9]* ranks, "
}
is_near h100-ndr 10 25 15 50
is_near a100-hdr 10 25 15 50
is_near b200-efa 10 25 15 50
is_near gh200-ss11 20 50 15 70

call 0 platform h100-ndr --ranks 32 --describe
says out "between nodes: 5.7 us \+ 2.4 GB/s, 20 us \+ 47 GB/s"
says out "^times  *inside nodes: 0.9 us \+ 24 GB/s"
says out "^ *4096  *1.071 us  *7.407 us"

for rate in 999KBps 2001GBps; do
    call 2 platform "{model: gpus, gpus: 4, inside: [1us + 1GBps], between: [1us + $rate]}" --ranks 8 --describe
    says err 'platform.between: .* GB/s in the last line; expected 0.001 to 2000'
done

cat > s.yaml << EOF
ranks: 16
steps: 3
platform: {preset: edr-fat-tree, taper: 2}
collective: {kind: solo, bytes: 16GiB}
EOF
call 0 run s.yaml --platform h100-ndr -o r
says r/scenario.yaml "schedule: two-level"
says r/scenario.yaml "preset: gpu$"
call 0 report r --format html
says out "Nobody has measured what a partial collective costs on GPUs"
call 2 run s.yaml --platform h100-ndr --machine smpi -o x
says err "built-in only, since SimGrid's SMPI has one table"
call 2 run s.yaml --platform h100-ndr --dry-run
says err "built-in only, since"
call 2 run s.yaml --machine smpi -o x
says err "17179869184 bytes in one part; the machine smpi sends at most 2147479551"
call 2 platform h100-ndr --ranks 8 -o x
says err "h100-ndr has no platform file, since SimGrid's SMPI has one table"
[ ! -e x ] || fail "a file in spite of it"
exit $failed
