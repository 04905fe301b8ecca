/*
 * Ranks that are replicas of several GPUs.
 */
#include "sim/run/rank/mapping.h"
#include "sim/run/rank/work.h"
#include "tests/helpers/run.h"

#define RING                                                                                       \
    "ranks: 8\nreplica_gpus: 8\nsteps: 1\ncosts: {preset: ideal}\nplatform: {%s}\n"                \
    "collective: {kind: sync, bytes: 14GB, schedule: ring}\n"

/* A ring takes 2 (R - 1) q B / (G R b) where q GPUs share a NIC of rate b. */
Test(replicas, each_gpu_sends_its_shard)
{
    const struct pcs_summary_figures own_nic =
        FIGURES(RING, "preset: h100-ndr, between: [0us + 50GBps]");
    expect_near(own_nic.bytes_sent / 8, 3.0625e9, 1e-6);
    expect_near(own_nic.sim_time_s, 61.25e-3, 1e-3);
    expect_near(FIGURES(RING, "model: flat, ranks_per_node: 8").sim_time_s,
                8 * FIGURES(RING, "model: flat").sim_time_s, 1e-3);
}

Test(replicas, large_replicas_cross_tapered_links)
{
#define LARGE                                                                                      \
    "ranks: 8\nreplica_gpus: 256\nsteps: 1\nplatform: {preset: h100-ndr, taper: %d}\n"             \
    "collective: {kind: sync, bytes: 1000GB}\n"
    expect_near(FIGURES(LARGE, 4).sim_time_s, 4 * FIGURES(LARGE, 1).sim_time_s, 0.01);
}

static double harmonic(int n)
{
    return n > 0 ? 1.0 / n + harmonic(n - 1) : 0;
}

/* The tolerances are at least three standard errors. */
Test(replicas, a_replica_waits_for_its_slowest_gpu)
{
#define DRAWN                                                                                      \
    "ranks: 8\nreplica_gpus: 8\nsteps: 4000\ncollective: {kind: %s, bytes: 0}\n"                   \
    "workload: {per: %s, compute: {distribution: exponential, mean: 1s}}\n"
    expect_near(1 / FIGURES(DRAWN, "sync", "gpu").throughput_steps_per_s, harmonic(64), 0.015);
    expect_near(1 / FIGURES(DRAWN, "solo", "gpu").throughput_steps_per_s, harmonic(8), 0.01);
    expect_near(1 / FIGURES(DRAWN, "sync", "replica").throughput_steps_per_s, harmonic(8), 0.025);
}

Test(replicas, buckets_tile_the_shard)
{
    const char *const sizes[] = {"layers: resnet50", "bytes: 1000, bucket_bytes: 12",
                                 "bytes: 1000, buckets: 9"};
    for (int i = 0; i < 3; i++) {
        const struct run run = run_scenario(
            "{ranks: 2, replica_gpus: 7, steps: 1, collective: {kind: solo, %s}}", sizes[i]);
        const struct pcs_collective_spec shard = pcs_scaled_scenario(&run.scenario).collective;
        uint64_t end = 0;
        for (int b = 0; b < shard.buckets; b++) {
            const struct pcs_bucket bucket = pcs_bucket_of(&shard, b);
            cr_assert_eq(bucket.first, end);
            cr_assert_leq(bucket.elements,
                          pcs_bucket_of(&run.scenario.collective, b).elements / 7 + 1);
            end += bucket.elements;
        }
        cr_expect_eq(end, (run.scenario.collective.bytes / 4 + 6) / 7);
        run_finish(run);
    }
}

Test(replicas, skipped_steps_can_use_up_their_times)
{
    struct run run =
        run_scenario("ranks: 2\nreplica_gpus: 3\ncollective: {kind: sync, bytes: 0}\n" EXPONENTIAL);
    for (int skips = 0; skips < 2; skips++) {
        run.scenario.skips_times = skips;
        struct pcs_work *work = pcs_work_create(&run.scenario, 1, 1, NULL);
        expect_near(pcs_work_next(work, 5, 0).work_s, run_step(&run, 1, skips ? 5 : 0)->compute_s,
                    1e-12);
        pcs_work_destroy(work);
    }
    run_finish(run);
}
