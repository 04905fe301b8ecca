# The thread sanitizer finds no race between a program and its helpers in the random call sequences
# of sequences.c, while they are recorded. Unlike the preset tsan, this checks libc's copies too.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
here=$PCS_SOURCE/tests/bindings/mpi
library=$PWD/alone/sim/bindings/mpi

cmake -S "$PCS_SOURCE" -B alone -D PCS_LIBRARY_ONLY=ON -D PCS_SANITIZER=thread \
    -D CMAKE_BUILD_TYPE=RelWithDebInfo > out
cmake --build alone --target pcoll-mpich -j 2 > out
"$PCS_MPICC" -g -O1 -fsanitize=thread -I "$PCS_SOURCE/sim/bindings/mpi" "$here/sequences.c" \
    -L "$library" -l pcoll-mpich -o sequences

# UCX would replace functions that the sanitizer replaces too.
export UCX_TLS=self,posix UCX_MEM_EVENTS=no UCX_MEM_MMAP_HOOK_MODE=none UCX_MEM_MALLOC_HOOKS=no
export TSAN_OPTIONS="suppressions='$here/races.supp'" LD_LIBRARY_PATH=$library
read -ra launcher <<< "$PCS_LAUNCHER"
# Older sanitizers cannot start if the kernel randomizes many bits of the addresses.
if setarch -R true 2> /dev/null; then launcher=(setarch -R "${launcher[@]}"); fi
printf '%s\n' rank,step,seconds 0,0,0 1,0,1e-5 2,0,2e-5 > delays.csv
PCOLL_DELAYS=delays.csv PCOLL_RECORD=recorded/run "${launcher[@]}" -n 3 ./sequences 0 48 > out
equal "$(grep -o passed out | wc -l)" 3
