"""The default costs follow the ranks that share a host, and a stated cost always holds."""
import re
import unittest
from pathlib import Path

from commands import Case, lognormal, read

JOB = {"format": 2, "ranks": 32, "steps": 4, "platform": {"model": "flat", "ranks_per_node": 32},
       "collective": {"kind": "solo", "bytes": "4MiB"},
       "workload": {"compute": lognormal("10ms", 0.3)}}
SERVER = "collective.kind=parameter-server"


class HostCosts(Case):
    def costs(self, *settings, folder="out"):
        """Returns the stored costs of a copy and of a sum in picoseconds."""
        self.pcollsim("run", self.write("job.yaml", JOB), *(f"--set={each}" for each in settings),
                      "-o", folder, "--force")
        text = Path(folder, "scenario.yaml").read_text()
        return tuple(round(1e12 * float(re.search(rf" {key}: (\S+)s", text)[1]))
                     for key in ("copy_in", "reduce"))

    def test_they_rise_evenly_from_one_core_to_a_full_node(self):
        for settings, expected in [(["platform.ranks_per_node=1"], (100, 150)),
                                   (["platform.ranks_per_node=16"], (294, 440)),
                                   (["ranks=16"], (294, 440)),
                                   ([], (500, 750)),
                                   (["ranks=64", "platform.ranks_per_node=64"], (500, 750)),
                                   (["ranks=4", "replica_gpus=8"], (500, 750)),
                                   (["costs.reduce=0.15ns"], (500, 150)),
                                   (["costs.preset=fflib-daint"], (0, 250))]:
            with self.subTest(settings):
                self.assertEqual(self.costs(*settings), expected)

    def test_a_host_file_counts_by_its_fullest_host(self):
        for hosts, expected in (2, (294, 440)), (32, (100, 150)):
            self.write_text("hosts.txt", "".join(f"node-{rank % hosts}\n" for rank in range(32)))
            self.assertEqual(self.costs("platform={model: flat}", "placement=file",
                                        "platform.placement_file=hosts.txt"), expected)

    def test_only_the_servers_of_a_host_add(self):
        self.assertEqual(self.costs(SERVER), (500, 150))
        self.assertEqual(self.costs(SERVER, "collective.servers=16"), (500, 440))

    def test_a_server_needs_the_stated_time_for_each_gradient(self):
        for ns in 0.75, 5:
            self.costs(SERVER, f"costs.reduce={ns}ns", "steps=64")
            self.assertGreater(float(read("out/summary.csv")[0]["sim_time_s"]),
                               64 * (4 << 20) * ns * 1e-9)

    def test_a_report_pairs_and_labels_runs_as_if_the_costs_were_equal(self):
        for per_node in 8, 32:
            for kind in "sync", "parameter-server":
                self.costs(f"collective.kind={kind}", f"platform.ranks_per_node={per_node}",
                           folder=f"runs/{kind}-{per_node}")
        rows = self.groups("speedup_goodput", "runs")
        self.assertEqual(sum(row["kind"] == "parameter-server" for row in rows), 2)
        self.assertEqual([key for key in rows[0] if key.startswith("costs.")], [])

    def test_a_server_is_not_paired_with_a_baseline_that_states_another_sum(self):
        self.costs(SERVER, folder="server")
        self.costs("collective.kind=sync", "costs.reduce=5ns", folder="slow")
        self.assertIn("no-baseline", self.told("report", "server", "slow"))
        self.costs("collective.kind=sync", folder="usual")
        self.assertEqual(
            self.value("speedup_goodput", "parameter-server", "server", "slow", "usual"),
            self.value("speedup_goodput", "parameter-server", "server", "usual"))


unittest.main()
