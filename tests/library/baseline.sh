# On our platform files, MPI_Allreduce in a user's program is about as fast as PCOLL_SYNC.
set -eu

# check NETWORK LEAST MOST [OPTION...]: bounds the ratio of the two times for 1 MiB on 32 ranks.
check() {
    "$PCS_BUILD/pcollsim" platform "$1" --ranks 32 -o - --hostfile hosts.txt > platform.xml
    "$PCS_SMPIRUN" -np 32 -platform platform.xml -hostfile hosts.txt --log=root.thres:warning "${@:4}" \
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
