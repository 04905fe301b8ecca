"""SimGrid runs every generated platform, and gives the times of the machine built-in.

PCS_SEED=N repeats one drawn network.
"""
import os
import random
import shutil
import unittest

import commands
import smpirun_case

ONE_SEED = os.environ.get("PCS_SEED")
NEAR_S = 2e-9
TREE_LINKS = ["edr", "hdr", "10gbe", "100gbe"]


def draw_dragonfly(draw, rendering):
    """Returns the platform, its hosts, its kinds of link, and the names of some links."""
    groups, chassis, routers, nodes = (draw.randint(2, 4), draw.randint(1, 3), draw.randint(2, 3),
                                       draw.randint(1, 3))
    platform = {"model": "aries", "rendering": rendering, "groups": groups, "chassis": chassis,
                "routers": routers, "nodes": nodes, "blue_links": draw.randint(1, 3),
                "links": draw.choice(["aries", "slingshot-10", "slingshot-11"])}
    kinds = ["blue"]
    if rendering == "minimal":
        kinds += ["green", "black"][:chassis]
    return platform, groups * chassis * routers * nodes, kinds, [f"{kind}-0" for kind in kinds]


def draw_tree(draw, levels, routing):
    leaf_hosts, leaves = draw.choice([1, 2, 4, 6]), draw.randint(3, 7)
    platform = {"model": "fat-tree", "levels": levels, "routing": routing, "leaf_hosts": leaf_hosts,
                "taper": draw.choice([n for n in (1, 2, 3) if leaf_hosts % n == 0]),
                "links": draw.choice(TREE_LINKS)}
    if levels == 3:
        platform["pod_leaves"] = draw.randint(1, 3)
    names = ["leaf-up-l0-0", "leaf-down-l1", "node-link-0", "node-link-1"]
    return (platform, leaf_hosts * leaves, ["leaf-up", "pod-up"][:levels - 1],
            names + ["pod-up-p0"] * (levels == 3))


def draw_switch(draw):
    return {"model": "flat", "links": draw.choice(TREE_LINKS + ["slingshot-11"])}, 12, [], []


FAMILIES = [(draw_dragonfly, "spread"), (draw_dragonfly, "minimal"), (draw_tree, 2, "static"),
            (draw_tree, 2, "adaptive"), (draw_tree, 3, "static"), (draw_tree, 3, "adaptive"),
            (draw_switch,)]
DISTURBANCES = ["uneven", "busy", "slow", "none"]


def disturb(draw, disturbance, kinds, names):
    if not kinds or disturbance == "none":
        return {}
    if disturbance == "busy":
        return {"background": draw.choice(kinds), "background_share": draw.choice([0.2, 0.6]),
                "background_spread": draw.choice([0, 0.1])}
    if disturbance == "slow":
        return {"reduced": draw.choice(kinds), "reduced_links": 1, "reduced_to": 0.1}
    return {"reduced_names": draw.sample(names, min(2, len(names))), "reduced_to": 0.3}


def draw_job(draw, platform, ranks):
    """The compute times differ, because the machines may order simultaneous messages otherwise."""
    return {"format": 2, "ranks": ranks, "steps": 3, "seed": draw.randrange(1000),
            "platform": platform, "placement": draw.choice(["random", "round-robin-routers"]),
            "collective": {"kind": "sync", "bytes": draw.choice([64, "32KiB", "2MiB"]),
                           "schedule": "recursive-doubling"},
            "workload": {"compute": commands.lognormal("100us", 0.5)}}


def draw_network(seed):
    """Every 28 consecutive seeds give each family each disturbance."""
    draw = random.Random(seed)
    family, *arguments = FAMILIES[seed % len(FAMILIES)]
    platform, hosts, kinds, names = family(draw, *arguments)
    platform |= disturb(draw, DISTURBANCES[seed % len(DISTURBANCES)], kinds, names)
    if draw.random() < 0.3 and platform.get("routing") != "static":
        platform["node_bandwidth"] = "9GBps"
    if draw.random() < 0.2:
        platform["link_bandwidth"] = draw.choice(["25Gbps", "400Gbps"])
    per_node = platform["ranks_per_node"] = draw.choice([1, 1, 1, 2])
    return draw_job(draw, platform, (hosts - draw.randrange(hosts // 4 + 1)) * per_node)


def take_times(folder):
    times = [float(row["return_s"]) for row in commands.read(f"{folder}/steps.csv")]
    shutil.rmtree(folder)
    return times


class Case(smpirun_case.Case):
    def distances_s(self, ours, ranks, *options):
        done = self.attempt_smpirun(ranks, "net.hosts", "job.yaml", "-o", "out", options=options)
        self.assertEqual(done.returncode, 0, done.stderr)
        return [abs(a - b) for a, b in zip(ours, take_times("out"), strict=True)]

    def assert_machines_agree(self, job):
        """SimGrid's full update rounds times otherwise than the built-in machine. Each such time
        must agree under the lazy update, which rounds alike."""
        self.pcollsim("run", self.write("job.yaml", job), "--machine", "built-in", "-o", "out")
        ours = take_times("out")
        self.assertEqual(len(ours), job["ranks"] * job["steps"])
        self.pcollsim("platform", "job.yaml", "-o", "net.xml", "--hostfile", "net.hosts")
        full = self.distances_s(ours, job["ranks"])
        if max(full) >= NEAR_S:
            lazy = self.distances_s(ours, job["ranks"], "--cfg=network/optim:Lazy")
            self.assertLess(max(map(min, lazy, full)), NEAR_S)

    def check_networks(self, seeds):
        for seed in [int(ONE_SEED)] if ONE_SEED else seeds:
            job = draw_network(seed)
            with self.subTest(seed=seed, job=job):
                self.assert_machines_agree(job)


class Few(Case):
    def test_each_family_with_each_disturbance(self):
        self.check_networks(range(28))

    def test_gpus_have_no_platform_file(self):
        job = draw_job(random.Random(0), {"preset": "h100-ndr"}, 16)
        self.assertIn("one table of times",
                      self.refused("run", self.write("job.yaml", job), "--machine", "smpi"))


class Many(Case):
    def test_small_networks(self):
        self.check_networks(range(28, 420))

    def test_trees_of_more_than_512_hosts(self):
        draw = random.Random(1)
        for levels in 2, 3:
            for disturbance in DISTURBANCES:
                platform = {"preset": draw.choice(["edr-fat-tree", "hdr-fat-tree"]),
                            "levels": levels,
                            **disturb(draw, disturbance, ["leaf-up", "pod-up"][:levels - 1],
                                      ["leaf-up-l3-1", "node-link-500"])}
                job = draw_job(draw, platform, draw.randint(513, 700))
                with self.subTest(job=job):
                    self.assert_machines_agree(job)


if __name__ == "__main__":
    unittest.main()
