# libpcoll works in a program that embeds SMPI, and gives the times of smpirun.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
programs=$PCS_BUILD/tests/library

call 0 platform flat --ranks 4 -o net.xml --hostfile hosts
{
    echo '<?xml version="1.0"?><!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">'
    echo '<platform version="4.1">'
    awk '{ printf "<actor host=\"%s\" function=\"app\"><prop id=\"instance_id\" value=\"app\"/>", $1
           printf "<prop id=\"rank\" value=\"%d\"/></actor>\n", NR - 1 }' hosts
    echo '</platform>'
} > deploy.xml

# agrees GRACE COUNT OPTION...: each rank receives the 8 gradients of all 4 ranks.
agrees() {
    export GRACE=$1 COUNT=$2
    local options=(--log=root.thres:warning "${@:3}")
    "$programs/library_embedded" --cfg=network/model:SMPI "${options[@]}" > out 2> err ||
        fail "the program failed with $*"
    equal "$(grep -c 'total 32 ' out)" 4
    # An embedded SMPI chooses its algorithms before it reads the platform file.
    env -u TMPDIR smpirun -np 4 -no-privatize -platform net.xml -hostfile hosts "${options[@]}" \
        --cfg=smpi/allreduce:default "$programs/library_embedded-smpi" > launched 2> err
    equal "$(sort out)" "$(sort launched)"
}

# The ranks arrive within 3 ms, so only the shorter grace time expires.
for count in 4 400000; do
    for grace in 0 0.0005 1; do agrees $grace $count; done
    for grace in 0 1; do agrees $grace $count --cfg=contexts/factory:thread; done
done
exit "$failed"
