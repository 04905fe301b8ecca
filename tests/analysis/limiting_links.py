"""The congestion report names the links that cost the time, and shows degraded links."""
import unittest

from commands import SOURCE, read
from messages import CASES, EDR, N, NOISY, TREE, MessagesCase, total


def first_link(report):
    """Returns the cells of the first row in the table of links."""
    lines = report.splitlines()
    return lines[next(i for i, line in enumerate(lines) if line.startswith("Link ")) + 1].split()


class LimitingLinks(MessagesCase):
    def check_shares(self):
        links, rounds = read("run/links.csv"), read("run/breakdown.csv")
        self.assertAlmostEqual(total(links, "contention_s"), total(rounds, "contention_s"),
                               delta=1e-12)
        return links

    def test_an_uplink_comes_first_although_the_hosts_have_more_load(self):
        """Rabenseifner's schedule sends 2 (1/32 + 1/64) n across the spine."""
        for routing in "static", "adaptive":
            for taper in 4, 16:
                report = self.run_with(TREE, "collective.schedule=rabenseifner",
                                       f"platform.taper={taper}", f"platform.routing={routing}")
                self.assertEqual(first_link(report)[1], "leaf-up")
                links = self.check_shares()
                uplinks = [row for row in links if row["class"] == "leaf-up"]
                self.assert_near(total(uplinks, "contention_s"), (taper - 1) * 3 / 32 * N / EDR)
                self.assertEqual(max(links, key=lambda row: float(row["load_s"]))["class"],
                                 "node-up")
                for row in read("run/messages.csv"):
                    leaves = int(row["sender"]) // 16, int(row["receiver"]) // 16
                    self.assertRegex(row["limiting_link"],
                                     "^$" if leaves[0] == leaves[1] else f"^leaf-up-l{leaves[0]}")

    def test_the_shares_add_up_for_every_kind(self):
        for case in CASES:
            with self.subTest(case=case):
                self.run_with({**NOISY, **case}, "output.messages=true")
                self.assertEqual(total(self.check_shares(), "degradation_s"), 0)

    def test_crowded_messages_name_their_link_too(self):
        self.run_with(TREE, "ranks=8", "platform.leaf_hosts=4", "collective.buckets=64")
        self.check_shares()
        for row in read("run/messages.csv"):
            # A leaf has one uplink. Of two links with equal loads, the earlier on the route counts.
            leaf = int(row["sender"]) // 4
            crosses = leaf != int(row["receiver"]) // 4
            self.assertEqual(row["limiting_link"],
                             f"leaf-up-l{leaf}-0" if crosses else f"node-up-{row['sender']}")

    def test_a_degraded_link_comes_first_without_any_contention(self):
        for scale in 1, 16:
            report = self.run_with(TREE, "ranks=32", "platform.taper=1", f"platform.scale={scale}",
                                   "platform.reduced_names=[leaf-up-l1-5]",
                                   "platform.reduced_to=0.1")
            self.assertRegex(" ".join(first_link(report)), r"^leaf-(up|down)-l1-5 .* 12.45 ms 10 %")
            self.assertRegex(" ".join(report.split()), "below their nominal rate: 2, .* 12.45 ms")
            links = self.check_shares()
            self.assert_near(total(links, "degradation_s"), 9 * N / EDR)
            [row] = [row for row in links if row["link"] == "leaf-up-l1-5"]
            self.assertEqual((float(row["bytes_per_s"]), float(row["nominal_bytes_per_s"])),
                             (1.25e9, 12.5e9))
            self.assertEqual({row["limiting_link"] for row in read("run/messages.csv")},
                             {"", "leaf-up-l1-5", "leaf-down-l1-5"})

    def test_background_traffic_shows_in_the_sum_of_uplinks(self):
        report = self.run_with(TREE, "platform.taper=1", "platform.routing=adaptive",
                               "platform.background=leaf-up", "platform.background_share=0.5")
        self.assertRegex(" ".join(first_link(report)), r"^leaf-up-l\d leaf-up .* 50 %")
        self.assertEqual([(row["link"], float(row["bytes_per_s"])) for row in self.check_shares()
                          if row["class"] == "leaf-up"],
                         [(f"leaf-up-l{leaf}", 16 * 12.5e9 / 2) for leaf in range(4)])

    def test_no_link_is_blamed_without_evidence(self):
        self.assertIn("No link cost time", self.run_with(TREE, "platform.taper=1"))
        old = self.pcollsim("report", SOURCE / "tests/releases/1.2.0/results/messages")
        self.assertIn("This result has no lost times", " ".join(old.split()))


if __name__ == "__main__":
    unittest.main()
