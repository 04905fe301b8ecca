#!/usr/bin/env bash
# Compares the processor time and peak memory of sparse collectives with those of another build, and
# fails if their traces differ. The speedup is the other build's time divided by this one's, and
# the memory ratio is this build's peak divided by the other's.
set -eu
if [ $# -ne 2 ]; then
    echo "Usage: $0 PCOLLSIM OTHER_PCOLLSIM" >&2
    exit 2
fi
programs=("$@")
TIMEFORMAT='%U %S'
export LC_ALL=C
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat > "$work/s.yaml" << 'END'
ranks: 16
collective: {kind: oktopk, bytes: 2MB, density: 1%}
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.2}}
END

# measure KEY=VALUE...
measure() {
    local i trace
    for i in 0 1; do
        { time "${programs[i]}" run "$work/s.yaml" "${@/#/--set=}" -q -o "$work/$i" --force \
            > /dev/null 2>&3; } 3>&2 2> "$work/time"
        echo "$(< "$work/time") $(sed -n 's/^memory_bytes: //p' "$work/$i/manifest.yaml")"
    done > "$work/costs"
    # The summary follows from the traces, apart from its caveats, which depend on the release.
    for trace in "$work"/1/*.csv; do
        [ "${trace##*/}" = summary.csv ] || cmp "$trace" "$work/0/${trace##*/}"
    done
    awk -v run="$*" '{ s[NR] = $1 + $2; mib[NR] = $3 / 2^20 }
        END { printf "%5.2f %7.2f %5.0f %12.2f  %s\n", s[1], s[2] / s[1], mib[1], mib[1] / mib[2], run }' \
        "$work/costs"
}

echo 'cpu_s speedup   MiB memory_ratio  run'
measure steps=64
measure steps=64 collective.nudging=bert
measure steps=3
measure steps=64 collective.density=0.1%
for kind in topka topkdsa gtopk; do
    measure ranks=8 steps=20 collective.kind=$kind
done
measure ranks=8 steps=20 collective.{kind=majority,sparse=topka,late=replace}
echo 'All traces are identical.'
