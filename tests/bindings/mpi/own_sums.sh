# A program's own sums pay for their additions under SMPI, with the costs of the platform file.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

cmake --install "$PCS_BUILD" --component pcoll --prefix "$PWD/prefix" > log
export PKG_CONFIG_PATH=$PWD/prefix/lib/pkgconfig LD_LIBRARY_PATH=$PWD/prefix/lib
source=$PCS_SOURCE/tests/bindings/mpi/own_sums.c
# shellcheck disable=SC2162 # pkg-config escapes the blanks of a path with backslashes.
read -a flags <<< "$(pkg-config --cflags --libs pcoll-smpi)"
smpicc "$source" -o free
smpicc "$source" -o shared "${flags[@]}"
smpicc "$source" -o static "${flags[@]/%-lpcoll-smpi/-l:libpcoll-smpi.a}"
cat > CMakeLists.txt << END
cmake_minimum_required(VERSION 3.25)
project(sums C)
find_package(pcoll REQUIRED)
foreach(library pcoll static)
  add_executable(\${library} "$source")
  target_link_libraries(\${library} PRIVATE pcoll::\${library})
endforeach()
END
SMPI_PRETEND_CC=1 cmake -B cmake -DCMAKE_C_COMPILER=smpicc "-DCMAKE_PREFIX_PATH=$PWD/prefix" > log
cmake --build cmake > log
baseline=$PCS_BUILD/tests/library/library_baseline-smpi
bytes=$((2 << 20))

# place OPTION...: writes the files for 8 ranks.
place() {
    echo "{ranks: 8, steps: 4, platform: edr-fat-tree, collective: {kind: sync, bytes: $bytes}}" \
        > job.yaml
    call 0 platform job.yaml "$@" -o net.xml --hostfile hosts
}
launch() {
    "$PCS_SMPIRUN" -np 8 -platform net.xml -hostfile hosts --log=root.thres:error "$@"
}
# paid NANOSECONDS VECTORS PROGRAM CALL [OPTION...]: the call adds so many vectors on its longest
# path, with that time for a byte.
paid() {
    near "$(launch "${@:5}" "./$3" "$4" $bytes) - $(launch "${@:5}" ./free "$4" $bytes)" \
        "$1 * $2 * $bytes / 1000" 1
}

place
paid 0.15 7/8 shared allreduce
paid 0.15 7/8 shared allreduce -no-privatize
paid 0.15 7/8 static allreduce
paid 0.15 7/8 cmake/pcoll allreduce
paid 0.15 7/8 cmake/static allreduce
paid 0.15 7/8 shared integers
paid 0.15 3 shared allreduce --cfg=smpi/allreduce:rdb
paid 0.15 7 shared reduce
paid 0.15 7 shared scatter
paid 0.15 7 shared block
# This algorithm would take a charging operator for MPI_MAX.
paid 0 0 shared allreduce --cfg=smpi/allreduce:rab
paid 0 0 shared reduce --cfg=smpi/reduce:rab
launch ./shared bytes 4 > out
says_only out 'The handler was called'

# Each rank keeps its own profiling layer. SimGrid 4.1 calls one only if the linker has bound it.
cat > layer.c << 'END'
#include <mpi.h>
#include <stdio.h>
static int calls;
int MPI_Allreduce(const void *in, void *out, int n, MPI_Datatype type, MPI_Op op, MPI_Comm comm)
{
    printf("call %d\n", ++calls);
    return PMPI_Allreduce(in, out, n, type, op, comm);
}
END
smpicc "$source" layer.c -o profiled -Wl,-Bsymbolic-functions "${flags[@]}"
equal "$(launch ./profiled allreduce 64 | grep -cx 'call 1')" 8

# Both the program's own call and the rule sync take the step of the scenario.
for keys in platform.ranks_per_node=4 costs.reduce=0.9ns costs.preset=ideal \
    'costs={call: 300us, round: 200us, take: 0.2ns}'; do
    place --set "$keys"
    call 0 run job.yaml --set "$keys" -o result --force
    step_us="$(values result/summary.csv sim_time_s) / 4 * 1e6"
    read -r own_us sync_us <<< "$(launch "$baseline" $bytes)"
    near "$sync_us / ($step_us)" 1 0.02
    if [[ $keys != *call* ]]; then near "$own_us / $sync_us" 1 0.02; fi
done

# The rank program knows such a file as that of its scenario.
place --set costs.reduce=0.9ns
launch "$PCS_BUILD/pcollsim-rank" job.yaml -o known 2> err
is_empty err
sed -i 's/\(costs.reduce" value="\)[^"]*/\1fast/' net.xml
if launch ./shared allreduce $bytes > out 2> err; then fail "a wrong cost is accepted"; fi
says err "property pcoll/costs.reduce: 'fast'"

# If SMPI times the computation, nothing else is charged, wherever the options stand. The threshold
# leaves the measured times out.
place
timed=(--cfg=smpi/cpu-threshold:1000 "$baseline" "$bytes")
PCOLL_RECORD=separate launch --cfg=smpi/simulate-computation:yes --cfg=smpi/host-speed:2Gf \
    "${timed[@]}" > separate.txt
PCOLL_RECORD=joined launch --cfg=smpi/simulate-computation:yes,smpi/host-speed:2Gf \
    "${timed[@]}" > joined.txt
sed -i '/simulate-computation/s|"no"/>|"yes"/><prop id="smpi/host-speed" value="2Gf"/>|' net.xml
PCOLL_RECORD=in-file launch "${timed[@]}" > in-file.txt
place --set costs.preset=ideal
launch "${timed[@]}" > ideal.txt
for way in separate joined in-file; do
    identical $way.txt ideal.txt
    lacks $way/recording.yaml _ps_per_byte
    call 0 report $way
    cat out err | tr '\n' ' ' > text
    says text 'raise smpi/host-speed'
done
exit "$failed"
