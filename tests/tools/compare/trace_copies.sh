# A log whose ranks are slow together is extended from 8 to 128 ranks. Aligned copies must give the
# same answer in every command, and shifted copies must keep their results.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

# The levels are the quantiles of their distribution, in a random order.
python3 - > log.csv << 'END'
import math
import random
from statistics import NormalDist
rng = random.Random(4)
print("rank,step,seconds")
for step, i in enumerate(sorted(range(384), key=lambda _: rng.random())):
    level = 0.4 * math.exp(NormalDist(0, 0.2).inv_cdf((i + 0.5) / 384))
    for rank in range(8):
        print(f"{rank},{step},{level * NormalDist(1, 0.03).inv_cdf(rng.random()):.6f}")
END
cat > job.yaml << 'END'
format: 1
name: job
ranks: 128
steps: 384
platform: {preset: h100-ndr}
collective: {kind: sync, bytes: 4MB}
workload:
  compute: {distribution: trace, file: log.csv}
END
trace='distribution: trace, file: log.csv'
aligned=(--set workload.compute.copies=aligned)
quorum=(--set collective.kind=quorum --set collective.arrivals=80% --set collective.sync_period=32)

# compare_with WORKLOAD [OPTION]...: sets gain and step_s from the job with that workload.
compare_with() {
    { sed '/^workload/,$d' job.yaml && echo "workload: {$1}"; } > other.yaml
    call 0 compare other.yaml --rules 'quorum 80%' "${@:2}"
    read -r _ gain _ < <(values compare.csv more_steps)
    read -r step_s _ < <(values compare.csv step_s)
}

# The default of format 1 keeps its results, whether or not it is stated.
call 0 run job.yaml --machine rounds -o default
call 0 run job.yaml --machine rounds -o shifted --set workload.compute.copies=shifted
same default shifted
says default/scenario.yaml ', copies: shifted'
near "$(values default/summary.csv sim_time_s)" 228.64550706141742 1e-9

# run, report and compare agree on aligned copies.
call 0 run job.yaml --machine rounds -o sync "${aligned[@]}"
says err 'each copy of the ranks replays their deviations'
call 0 run job.yaml --machine rounds -o quorum "${aligned[@]}" "${quorum[@]}"
sync_s="$(values sync/summary.csv sim_time_s) / 384"
near "$sync_s" 0.436 0.005
call 0 report sync quorum
says out '^sync +4(3[5-9]|40) ms'
says out '^quorum +4(1[6-9]|2[0-2]) ms'
compare_with "compute: {$trace}"
log_gain=$gain
near "$gain" 0.05 0.01
near "$gain" "$sync_s * 384 / $(values quorum/summary.csv sim_time_s) - 1" 0.002
near "$step_s" "$sync_s" 0.0005

# The answer does not jump when the workload holds something else. Without a log to resample, all
# of its steps must still be simulated.
tiny='{distribution: constant, value: 1ns}'
for workload in "compute: {$trace}, delay: $tiny" "compute: $tiny, delay: {$trace}" \
    "compute: {distribution: sum, of: [$tiny, {distribution: scale, factor: 1, of: {$trace}}]}"; do
    compare_with "$workload"
    near "$gain" "$log_gain" 0.002
    near "$step_s" "$sync_s" 0.0005
    says compare.html 'copies: aligned'
    lacks compare.html 'copies: shifted'
done

# The message-level machines draw from each rule's own scenario, which is also exported.
compare_with "compute: {$trace}, delay: $tiny" --ranks 32 --seeds 1 --machine built-in --schedules
near "$step_s" 0.43 0.01
says schedules/00-sync-scenario.yaml 'copies: aligned'

for delay in 0s 1ns; do
    compare_with "compute: {$trace, copies: shifted}, delay: {distribution: constant, value: $delay}"
    near "$gain" 0.19 0.03
    near "$step_s" 0.59 0.02
    says compare.html 'copies: shifted'
    lacks compare.html '\(copies: aligned\)'
    says compare.csv '^sync,.*,invented-stragglers,baseline$'
done

# A stored scenario and a sweep keep the method.
call 0 run sync/scenario.yaml --machine rounds -o again
equal "$(cat sync/summary.csv)" "$(cat again/summary.csv)"
echo '{format: 1, scenario: job.yaml, vary: {workload.compute.copies: [shifted, aligned]}}' > sweep.yaml
to_do 2 sweep.yaml --machine rounds -o swept
equal "$(values swept/results.csv sim_time_s | xargs -n 1 | sort | xargs)" \
    "$(values sync/summary.csv sim_time_s) $(values default/summary.csv sim_time_s)"

# Every simulated machine replays the draws of `workload`. With replicas, the GPUs are copied.
sed -i '/^platform/d' job.yaml # SMPI has no GPU clusters.
small=(--set ranks=12 --set steps=20 --set collective.bytes=4KB --set workload.compute.ranks=1-5)
call 0 workload job.yaml --of compute "${small[@]}" "${aligned[@]}" --samples 240 --draws draws.csv
slowest_s=$(awk -F, 'NR > 1 && $3 > most[$2] { most[$2] = $3 }
    END { for (step in most) sum += most[step]; print sum }' draws.csv)
for machine in built-in smpi rounds; do
    call 0 run job.yaml --machine $machine -o $machine "${small[@]}" "${aligned[@]}"
    near "$(values $machine/summary.csv sim_time_s)" "$slowest_s" 0.005
done
call 0 run job.yaml -o replicas "${small[@]}" "${aligned[@]}" \
    --platform h100-ndr --set ranks=6 --set replica_gpus=2
near "$(values replicas/summary.csv sim_time_s)" "$slowest_s" 0.005

# The times of aligned copies depend on the seed, so only the measured ranks have exact figures.
call 0 workload "{distribution: scale, factor: 2, of: {$trace, copies: aligned}}" --ranks 9 -o nine.csv
equal "$(values nine.csv exact_s | tr -d ' ')" ''
call 0 workload "{$trace, copies: aligned}" -o aligned.csv
call 0 workload "{$trace}" -o shifted.csv
identical aligned.csv shifted.csv

sed 's/log.csv/log.csv, copies: both/' job.yaml > bad.yaml
call 2 run bad.yaml
says err '^bad.yaml:7:[0-9]+: workload.compute.copies: .both.: unknown; expected shifted or aligned'
exit "$failed"
