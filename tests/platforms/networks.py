"""The handshake, adaptive routing and the dragonfly presets against closed forms."""
import math
import unittest
from pathlib import Path

from commands import Case, lognormal, read

ENVELOPE = 32
# For each class: the rate of payload, and the handshake in one leaf, over a spine and between pods.
CLASSES = {"edr": (12.5e9 * 0.97, 5.4e-6, 6.75e-6, 8.1e-6),
           "hdr": (25e9 * 0.97, 5.46e-6, 7.28e-6, 9.1e-6),
           "100gbe": (12.5e9 * 0.951, 6e-6, 9e-6, 12e-6)}
EDR = CLASSES["edr"][0]
ADAPTIVE = {"model": "fat-tree", "routing": "adaptive"}
PODS = {"levels": 3, "leaf_hosts": 4, "pod_leaves": 4}
LARGE = 64 << 20
REMARK = "one ideal switch, not a dragonfly"


class NetworkCase(Case):
    def round_s(self, platform, size, ranks=2, machine="built-in", buckets=1, **more):
        """Returns the time of recursive doubling without host costs."""
        scenario = {"ranks": ranks, "steps": 1, "warmup": 0, "platform": platform, **more,
                    "costs": {"preset": "ideal"},
                    "collective": {"kind": "sync", "bytes": size, "buckets": buckets,
                                   "schedule": "recursive-doubling"}}
        self.pcollsim("run", self.write("job.yaml", scenario), "--machine", machine, "-o", "run",
                      "--force")
        return float(read("run/summary.csv")[0]["latency_mean_s"])


class Handshake(NetworkCase):
    def test_a_lone_message_takes_the_handshake_and_its_bytes(self):
        shapes = {"leaf_hosts": 2}, {"leaf_hosts": 1}, {**PODS, "leaf_hosts": 1, "pod_leaves": 1}
        for links, (rate, *handshakes) in CLASSES.items():
            for shape, handshake_s in zip(shapes, handshakes):
                platform = {"model": "fat-tree", "links": links, **shape}
                self.assert_near(self.round_s(platform, 65536),
                                 handshake_s + (65536 + ENVELOPE) / rate, 1e-9)

    def test_concurrent_messages_wait_for_one_handshake(self):
        for links, (rate, handshake_s, *_) in CLASSES.items():
            end_s = self.round_s({"model": "flat", "links": links}, 1 << 18, buckets=16,
                                 output={"messages": True})
            self.assert_near(end_s - float(read("run/messages.csv")[0]["start_s"]),
                             handshake_s + 16 * (16384 + ENVELOPE) / rate, 1e-4)

    def test_a_message_inside_a_node_does_not_pay_for_the_adapter(self):
        platform = {"model": "flat", "links": "edr", "ranks_per_node": 2}
        self.assert_near(self.round_s(platform, 8), 0.3e-6 + (8 + ENVELOPE) / 7.76e9, 1e-6)
        self.assert_near(self.round_s(platform, 16384), 0.675e-6 + 16416 / 7.76e9, 1e-6)


class AdaptiveRouting(NetworkCase):
    def test_closed_forms(self):
        """Of 6 exchanges, 2 stay in a leaf of 4 hosts, and 2 leave a pod."""
        busy = {"background": "pod-up", "background_share": 0.5}
        half = {"reduced_names": [f"leaf-up-l{leaf}-{i}" for leaf in range(16) for i in (0, 3)],
                "reduced_to": 0.5}
        for keys, placement, messages in (({}, "random", 6), (PODS, "random", 6),
                                          ({**PODS, "taper": 2}, "block", 10),
                                          ({**PODS, **busy}, "block", 8),
                                          ({**PODS, **half}, "block", 2 + 4 / 0.75)):
            for machine in "built-in", "rounds":
                seconds = self.round_s({**ADAPTIVE, **keys}, LARGE, 64, machine,
                                       placement=placement)
                self.assert_near(seconds, messages * LARGE / EDR, 0.003)

    def test_a_name_in_the_results_degrades_all_uplinks(self):
        for platform in ADAPTIVE, {"model": "fat-tree"}:
            names = ["leaf-down-l1", "leaf-up-l1-2"]
            seconds = self.round_s({**platform, "reduced_names": names, "reduced_to": 0.25},
                                   LARGE, 32)
            self.assert_near(seconds, (4 + 4) * LARGE / EDR, 0.003)

    def test_smpi_agrees(self):
        """The three platforms have the three forms of file that differ from SimGrid's own tree."""
        small = {"model": "fat-tree", "leaf_hosts": 4, "taper": 2, "node_bandwidth": "15GBps"}
        named = {"reduced_names": ["node-link-7"], "reduced_to": 0.3}
        for platform in ({**small, **ADAPTIVE}, {**small, **ADAPTIVE, **named},
                         {**small, "node_bandwidth": "none", **named}):
            more = {"placement": "random", "workload": {"compute": lognormal("200us", 0.3)}}
            ours, theirs = (self.round_s(platform, 1 << 20, 20, machine, **more)
                            for machine in ("built-in", "smpi"))
            self.assertAlmostEqual(ours, theirs, delta=2e-9)

    def test_static_is_the_default_and_keeps_the_run_id(self):
        ids = []
        for keys in {}, {"routing": "static"}, {"routing": "adaptive"}:
            self.round_s({"model": "fat-tree", **keys}, 64)
            ids.append(read("run/summary.csv")[0]["run_id"])
        self.assertEqual([other == ids[0] for other in ids], [True, True, False])
        self.assertIn("platform.routing=adaptive has no effect", self.errors)

    def test_describe_and_bracket_show_it(self):
        for routing in "static", "adaptive":
            self.assertRegex(self.pcollsim("platform", "fat-tree", "--ranks", "64", "--describe",
                                           "--set", f"platform.routing={routing}"),
                             f"\nrouting +{routing}: ")
        adaptive_s = self.round_s(ADAPTIVE, LARGE, 64, placement="random")
        self.assertIn("adaptive / static", self.pcollsim("run", "job.yaml", "--bracket", "-o", "b"))
        static, adaptive = (float(read(f"b-{name}/summary.csv")[0]["latency_mean_s"])
                            for name in ("static", "adaptive"))
        self.assertEqual(adaptive, adaptive_s)
        self.assertGreater(static, 1.5 * adaptive)

    def test_the_files_of_large_trees_grow_slowly(self):
        busy = "{model: fat-tree, background: leaf-up, background_share: 0.5}"
        self.pcollsim("platform", busy, "--ranks", "2100", "-o", "tree.xml")
        self.assertLess(Path("tree.xml").read_text().count("Route src"), 2100 * 4 * 2100 ** 0.25)


class Dragonflies(NetworkCase):
    def test_presets(self):
        for preset, latency_s, rate in (("cray-xc", 1e-6 * 4.25, 6.6e9 * 0.955),
                                        ("archer2-like", 2.25e-6 * 3.5, 12.5e9 * 0.97),
                                        ("lumi-like", 3.3e-6 * 3.5, 25e9 * 0.97)):
            self.assert_near(self.round_s({"preset": preset}, 1 << 20),
                             latency_s + ((1 << 20) + ENVELOPE) / rate, 1e-6)

    def test_slingshot_between_groups(self):
        """The 8 nodes of a group share 2 links of 25 GB/s in the last of 4 exchanges."""
        platform = {"links": "slingshot-11", "routers": 2, "nodes": 4, "blue_links": 2}
        self.assert_near(self.round_s(platform, LARGE, 16), (3 + 4) * LARGE / (25e9 * 0.97), 0.003)
        self.assertIn("fitted to a dragonfly",
                      self.refused("platform", "{model: fat-tree, links: slingshot-10}",
                                   "--ranks", "4", "--describe"))

    def test_the_ideal_switch_is_named_where_it_applies(self):
        for ranks, platform, placement, applies in (
                (384, {}, "block", True), (385, {}, "block", False),
                (768, {"ranks_per_node": 2}, "random", True),
                (8, {"rendering": "minimal"}, "block", False),
                (8, {"preset": "daint-like"}, "block", True),
                (8, {"preset": "daint-like"}, "random", False),
                (8, {"groups": 4}, "round-robin-groups", False),
                (256, {"preset": "lumi-like"}, "block", True),
                (257, {"preset": "lumi-like"}, "block", False),
                (8, {"model": "flat"}, "block", False)):
            settings = [f"--set=platform.{key}={value}" for key, value in platform.items()
                        if key not in ("preset", "model")]
            model = platform.get("preset", platform.get("model", "aries"))
            texts = [self.pcollsim("platform", model, f"--ranks={ranks}", "--describe", *settings,
                                   f"--set=placement={placement}")]
            self.round_s(platform or {"model": "aries"}, 64, ranks, placement=placement)
            texts.append(self.pcollsim("report", "run", "--format", "html"))
            self.assertEqual([REMARK in text for text in texts], [applies] * 2, (ranks, platform))

    def test_the_page_of_a_sweep_counts_such_runs(self):
        self.sweep({"steps": 2, "ranks": 4, "collective": {"kind": "sync", "bytes": 64},
                    "platform": {"groups": 2}}, {"placement": ["block", "round-robin-groups"]})
        self.assertRegex(self.pcollsim("report", "sweep", "--format", "html"),
                         f"{REMARK}.*rendering=minimal.* 1 of the 2 runs")

    def test_names_of_hosts_may_have_leading_zeros(self):
        platform = {"preset": "daint-like", "placement_file": "nodes"}
        times = []
        for nodes in "nid[00020-00027,00412-00419]", "nid[20-27,412-419]", "nid[20-35]":
            Path("nodes").write_text(nodes + "\n")
            times.append(self.round_s(platform, 1 << 20, 16, placement="file"))
        self.assertEqual(times[0], times[1])
        self.assertTrue(math.isclose(times[1] - times[2], 300e-9 * 4.25, rel_tol=1e-3))
        for name in "nid07680", "nid0x10", "nid4294967296", "nid+1", "nid":
            Path("nodes").write_text(f"{name}:16\n")
            self.assertIn(f"line 1: the model has no host '{name}'",
                          self.refused("run", "job.yaml"))


if __name__ == "__main__":
    unittest.main()
