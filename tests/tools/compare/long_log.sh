# A long log that fails the validity test is simulated by messages only in part. Its gain must still
# be that of the whole log.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

# Every block of 32 steps has about the same waiting, so a sample by waiting cannot tell them apart.
# In some blocks one rank stays slow and no rule gains; in the others the straggler changes.
python3 - > log.csv << 'END'
import random
rng = random.Random(3)
print("rank,step,seconds")
for block in range(300):
    stays = rng.random() < 0.5
    for step in range(32 * block, 32 * block + 32):
        slow = (block if stays else step) % 8
        for rank in range(8):
            print(rank, step, rng.uniform(390e-6, 410e-6) + 400e-6 * (rank == slow), sep=",")
END
call 0 compare log.csv --gradient 4KB --rules solo --seeds 1
says compare.csv '^solo,.*,built-in,'
read -r _ gain _ < <(values compare.csv more_steps)

echo '{format: 1, ranks: 8, steps: 9600, platform: {preset: h100-ndr}, output: {trace: summary},
    collective: {kind: sync, bytes: 4KB}, workload: {compute: {distribution: trace, file: log.csv}}}' > whole.yaml
call 0 run whole.yaml -o sync
call 0 run whole.yaml -o solo --set collective.kind=solo --set collective.sync_period=32
truth="$(values sync/summary.csv sim_time_s) / $(values solo/summary.csv sim_time_s) - 1"
near "$gain" "$truth" 0.005
exit "$failed"
