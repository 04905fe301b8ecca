"""On slow NICs, a round takes as long as the copies of docs/algorithms/groups.md need."""
import itertools
import unittest

from commands import Case, read

GPUS = 4
BYTES, NIC_BYTES_PER_S = 480e6, 1e7
COPY_S = BYTES / GPUS / NIC_BYTES_PER_S  # if all NICs of a node share it


def ring_copies(nodes):
    return 2 * (nodes * GPUS - 1) / (nodes * GPUS)


def shard_copies(nodes):
    return 2 * (nodes - 1) / nodes


class Groups(Case):
    def simulate(self, ranks, ring_nodes, steps, *options, inside="200GBps", **collective):
        job = self.write("job.yaml", {
            "format": 2, "ranks": ranks, "steps": steps, "warmup": 0,
            "workload": {"compute": "1ms"}, "collective": {"bytes": int(BYTES), **collective},
            "platform": {"preset": "gh200-ss11", "ring_nodes": ring_nodes, "node_bandwidth": "none",
                         "inside": [f"1us + {inside}"], "between": ["5us + 10MBps"]}})
        self.pcollsim("run", job, "-o", "out", "--force", *options)

    def run_job(self, ranks, ring_nodes, steps, *options, **keys):
        """Returns how long each step takes, in units of COPY_S."""
        self.simulate(ranks, ring_nodes, steps, *options, **keys)
        ends = [0] * (steps + 1)
        for row in read("out/steps.csv"):
            step = int(row["step"]) + 1
            ends[step] = max(ends[step], float(row["return_s"]))
        return [(end - begin) / COPY_S for begin, end in itertools.pairwise(ends)]

    def assert_copies(self, actual, expected):
        for step, copies in zip(actual, expected, strict=True):
            self.assertAlmostEqual(step, copies, delta=0.005, msg=actual)

    def test_groups_of_nodes_exchange_shards(self):
        for ring_nodes, (nodes, kind, group, copies) in itertools.product((2, 3, 9), [
                (2, "gossip", 2, 1), (8, "gossip", 2, 1), (8, "gossip", 4, 1.5), (2, "wagma", 2, 1),
                (4, "wagma", 2, 1), (16, "wagma", 8, 1.75), (2, "sgp", 0, 1), (5, "sgp", 0, 1),
                (2, "d-psgd", 0, 1), (3, "d-psgd", 0, 2)]):
            with self.subTest(ring_nodes=ring_nodes, nodes=nodes, kind=kind, group=group):
                keys = {"group": group * GPUS} if group else {}
                self.assert_copies(self.run_job(nodes * GPUS, ring_nodes, 2, kind=kind, **keys),
                                   [copies] * 2)

    def test_a_gpu_that_acts_alone_sends_a_whole_copy(self):
        self.assert_copies(self.run_job(2 * GPUS, 2, 3, kind="gossip", group=2)[2:], [GPUS])
        self.assert_copies(self.run_job(3 * GPUS - 1, 2, 1, kind="sgp"), [GPUS])

    def test_global_rounds_go_around_the_ring(self):
        for nodes, group in (4, 2), (8, 4):
            self.assert_copies(self.run_job(nodes * GPUS, 3, 4, kind="wagma", group=group * GPUS,
                                            sync_period=2),
                               [shard_copies(group), ring_copies(nodes)] * 2)
        self.assert_copies(self.run_job(4 * GPUS, 3, 1, kind="gossip", group=4 * GPUS),
                           [ring_copies(4)])
        for kind in "sync", "local-sgd":
            self.assert_copies(self.run_job(2 * GPUS, 2, 1, kind=kind, every=1), [ring_copies(2)])

    def test_each_level_is_an_allreduce_of_its_nodes(self):
        for machine, (ring_nodes, pair) in itertools.product(("built-in", "rounds"),
                                                             [(2, ring_copies(2)), (3, 1)]):
            with self.subTest(machine=machine, ring_nodes=ring_nodes):
                self.assert_copies(
                    self.run_job(12 * GPUS, ring_nodes, 8, f"--machine={machine}",
                                 kind="hierarchical-sgd", levels="1x4/2x8/4x16/8xall"),
                    [0, pair, 0, ring_copies(4), 0, pair, 0, ring_copies(12)])

    def test_a_global_round_overlaps_both_classes_of_links_like_local_sgd(self):
        [*_, local], *others = (self.run_job(4 * GPUS, 3, 2, inside="40MBps", **keys) for keys in (
            {"kind": "local-sgd", "every": 1}, {"kind": "hierarchical-sgd", "levels": "1x2/2xall"},
            {"kind": "wagma", "group": 2, "sync_period": 2}))
        self.assert_copies([steps[-1] for steps in others], [local] * 2)

    def test_the_tables_of_messages_and_links_agree_with_the_time(self):
        self.run_job(4 * GPUS, 2, 2, "--set=output.messages=true", kind="wagma", group=2 * GPUS,
                     sync_period=2)
        between = [row for row in read("out/messages.csv") if row["kind"] == "block"
                   and row["sender"] == "0" and int(row["receiver"]) >= GPUS]
        for number, sent, charged in (0, 1, 1), (1, shard_copies(4), ring_copies(4)):
            rows = [row for row in between if int(row["round"]) == number]
            self.assert_near(sum(int(row["bytes"]) for row in rows), sent * BYTES / GPUS)
            self.assert_near(sum(float(row["alone_s"]) for row in rows), charged * COPY_S)
        [nic] = [row for row in read("out/links.csv") if row["link"] == "nic-up-n0-0"]
        self.assert_near(nic["load_s"], (1 + ring_copies(4)) * COPY_S)

    def test_a_parameter_server_has_no_ring(self):
        self.simulate(2 * GPUS, 2, 2, "--set=output.messages=true", kind="parameter-server")
        pushes = [row for row in read("out/messages.csv") if row["kind"] == "push"
                  and int(row["sender"]) // GPUS != int(row["receiver"]) // GPUS]
        self.assertTrue(pushes)
        for row in pushes:
            self.assert_near(row["alone_s"], int(row["bytes"]) / NIC_BYTES_PER_S)


unittest.main()
