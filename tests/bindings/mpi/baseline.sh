# On our platform files, MPI_Allreduce in a user's program is about as fast as PCOLL_SYNC, if neither
# pays for its sums. SMPI times both on a host that is all but infinitely fast.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

# check NETWORK LEAST MOST [OPTION...]: bounds the ratio of the two times for 1 MiB on 32 ranks.
check() {
    "$PCS_BUILD/pcollsim" platform "$1" --ranks 32 -o - --hostfile hosts.txt > platform.xml
    "$PCS_SMPIRUN" -np 32 -platform platform.xml -hostfile hosts.txt --log=root.thres:warning "${@:4}" \
        --cfg=smpi/simulate-computation:yes --cfg=smpi/host-speed:1f \
        "$PCS_BUILD/tests/library/library_baseline-smpi" 1048576 > out
    echo "$*: $(cat out)"
    awk -v least="$2" -v most="$3" '{ ratio = $1 / $2 } END { exit !(ratio > least && ratio < most) }' out
}

# Clusters of GPUs have no platform file.
presets=$(grep -L '^model: gpus' "$PCS_SOURCE"/platforms/specs/*.yaml | sed 's|.*/||; s|\.yaml$||')
for network in aries fat-tree flat $presets; do
    check "$network" 0.85 1.05
done

# The user's own choice overrides the file.
check aries 15 16 --cfg=smpi/allreduce:default

# A named schedule takes the time that the simulator gives for it with the default costs, on
# nodes of three ranks each.
keys=(--set platform.ranks_per_node=3)
"$PCS_BUILD/pcollsim" platform flat --ranks 15 "${keys[@]}" -o - --hostfile hosts.txt > platform.xml
echo '{ranks: 15, steps: 3, platform: {model: flat}, collective: {kind: sync, bytes: 16MiB}}' > job.yaml
for schedule in recursive-doubling ring rabenseifner two-level; do
    "$PCS_SMPIRUN" -np 15 -platform platform.xml -hostfile hosts.txt --log=root.thres:warning \
        "$PCS_BUILD/tests/library/library_baseline-smpi" 16777216 $schedule > out
    "$PCS_BUILD/pcollsim" run job.yaml "${keys[@]}" --set collective.schedule=$schedule -o result --force -q
    read -r _ sync_us < out
    echo "$schedule: $sync_us us"
    near "$sync_us / ($(values result/summary.csv sim_time_s) / 3 * 1e6)" 1 0.01
done
exit "$failed"
