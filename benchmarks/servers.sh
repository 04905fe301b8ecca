#!/usr/bin/env bash
# Times one gradient of each rank through parameter servers, with each given build in turn.
# Usage: benchmarks/servers.sh PCOLLSIM...
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat > "$work/s.yaml" << 'END'
format: 1 # The steps are updates in all releases.
platform: {model: fat-tree}
placement: random
collective: {kind: parameter-server, bytes: 16MiB, in_place: true}
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.3}}
END

TIMEFORMAT='%U %S'
echo 'ranks servers arrivals  seconds  program'
while read -r ranks servers arrivals; do
    for program; do
        { time "$program" run "$work/s.yaml" -q -o "$work/result" --force --set "ranks=$ranks" \
            --set "collective.servers=$servers" --set "collective.arrivals=$arrivals" \
            --set "steps=$((ranks / arrivals))" > /dev/null 2>&3; } 3>&2 2> "$work/time"
        printf '%5d %7d %8d %8s  %s\n' "$ranks" "$servers" "$arrivals" \
            "$(awk '{ print $1 + $2 }' "$work/time")" "$program"
    done
done << 'END'
4096 1 4096
1024 16 1024
1024 16 1
128 128 128
END
