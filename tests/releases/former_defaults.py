"""An override of an older run changes only what it names, although defaults have been corrected."""
import hashlib
import os
import re
import shutil
import unittest
from pathlib import Path

from commands import SOURCE, Case, read
from edited_results import edit

RUNS = "full-node", "trained", "oktopk", "servers", "shifted", "topka-on-gpus"


class FormerDefaults(Case):
    def setUp(self):
        super().setUp()
        shutil.copytree(SOURCE / "tests/releases/1.7.5", ".", dirs_exist_ok=True)
        os.chdir("results")

    def scenario(self, stored, *settings, folder="out"):
        """Returns the lines of the scenario that has run."""
        self.pcollsim("run", stored, *(f"--set={each}" for each in settings), "-o", folder,
                      "--force")
        self.assertNotIn("written out", self.errors)
        return {line.strip() for line in Path(folder, "scenario.yaml").read_text().splitlines()}

    def test_an_override_changes_only_its_key(self):
        for run in RUNS:
            with self.subTest(run):
                repeated = self.scenario(run)
                self.assertEqual(self.scenario(run, "seed=1"), repeated)
                self.assertEqual(self.scenario(run, "seed=2", folder="next") ^ repeated,
                                 {"seed: 1", "seed: 2"})
                self.assertEqual(self.scenario("next", "seed=1"), repeated)

    def test_what_follows_from_an_override_changes_too(self):
        for run, setting, line in [("full-node", "costs.preset=ideal", "copy_in: 0s"),
                                   ("full-node", "platform=h100-ndr", "reduce: 0s"),
                                   ("trained", "collective.next_step=newest", "result: cumulative"),
                                   ("trained", "platform.ranks_per_node=8", "reduce: 2.85e-10s"),
                                   ("full-node", "collective.kind=oktopk", "lead_in: 64")]:
            with self.subTest(setting):
                self.assertIn(line, self.scenario(run, setting))

    def test_a_sweep_and_its_stored_file_repeat_the_run(self):
        for run in RUNS:
            with self.subTest(run):
                self.scenario(run)
                file = self.write_text("sweep.yaml", f"{{scenario: {run}, vary: {{seed: [1, 2]}}}}")
                self.pcollsim("sweep", file, "-o", f"{run}-seeds")
                self.assertEqual(read(f"{run}-seeds/results.csv")[0]["sim_time_s"],
                                 read("out/summary.csv")[0]["sim_time_s"])
                self.assertIn("0 to do", self.told("sweep", f"{run}-seeds"))

    def test_a_run_repeats_its_work(self):
        for run in "servers", "shifted":
            self.scenario(run)
            self.assert_same_work(f"{run}/summary.csv", "out/summary.csv")
        self.assertIn("format: 2  # results as of release 2.1.0",
                      self.scenario("servers", "format=2", "workload.compute=1ms"))

    def test_a_former_default_group_on_gpu_nodes_repeats(self):
        self.scenario(self.write("job.yaml", {
            "ranks": 64, "steps": 4, "platform": {"preset": "gh200-ss11"},
            "collective": {"kind": "wagma", "bytes": "4MiB"}}), folder="first")
        self.scenario("first")
        self.assert_same_work("first/summary.csv", "out/summary.csv")

    def assert_same_work(self, stored, repeated):
        for then, now in zip(read(stored), read(repeated), strict=True):
            self.assertEqual((now["steps"], now["messages"]), (then["steps"], then["messages"]))
            self.assert_near(now["sim_time_s"], float(then["sim_time_s"]))

    def test_a_stored_sweep_keeps_its_meanings(self):
        shutil.copy("../sweep-meanings/results.csv", "stored.csv")
        for options in [], ["--set=seed=1"], []:
            self.pcollsim("sweep", "../sweep-meanings", *options)
            self.assert_same_work("stored.csv", "../sweep-meanings/results.csv")
        self.assertIn("lognormal", self.refused("sweep", "../sweep-meanings", "--set=format=2"))

    def test_a_stored_sweep_of_format_2_keeps_its_defaults(self):
        self.pcollsim("sweep", "../sweep-rules")
        ids = {row["kind"]: row["run_id"] for row in read("../sweep-rules/results.csv")}
        for kind, line in ("gossip", "group: 2"), ("oktopk", "lead_in: 0"):
            self.assertIn(f"  {line}\n",
                          self.pcollsim("sweep", "../sweep-rules", "--scenario", ids[kind]))
        self.assertIn(" 0 to do", self.told("sweep", "../sweep-rules"))
        self.assertIn(" 3 to do", self.told("sweep", "../sweep-rules", "--set=format=2"))

    def assert_resumes_with_same_messages(self, sweep, *options):
        stored = read(f"{sweep}/results.csv")
        self.pcollsim("sweep", sweep, *options)
        self.assertEqual(*([row["messages"] for row in rows]
                           for rows in (read(f"{sweep}/results.csv"), stored)))

    def test_a_stored_sweep_keeps_its_buckets(self):
        for sweep in "../sweep-buckets", "../sweep-layers", "../sweep-rivals":
            with self.subTest(sweep):
                self.assert_resumes_with_same_messages(sweep)

    def test_layers_stay_in_a_stored_sweep_if_only_they_give_the_size(self):
        edit("../sweep-layers/sweep.yaml", ", bucket_bytes: 25MiB", "")
        self.assert_resumes_with_same_messages("../sweep-layers",
                                               "--set=collective.bucket_bytes=25MiB")

    def store_without_round(self, kind):
        """Writes a result as 1.1.0 did if costs.round was 0. Returns whether the kind takes it."""
        more = {"quorum": {"arrivals": 2}, "hierarchical-sgd": {"levels": "1x2/2xall"}}
        self.pcollsim("run", self.write("job.yaml", {
            "ranks": 4, "steps": 1000, "costs": {"preset": "gpu"},
            "collective": {"kind": kind, "bytes": "4KB", **more.get(kind, {})}}),
            "--dry-run", "-o", kind)
        file = Path(kind, "scenario.yaml")
        text, removed_n = re.subn(r"  round: .*\n", "", file.read_text().partition("\n")[2])
        file.write_text(text)
        run_id = hashlib.sha256(text.encode()).hexdigest()[:16]
        self.write_text(f"{kind}/manifest.yaml", f"run_id: '{run_id}'\nprogram: '1.1.0'\n"
                                                 "simgrid: '3.32'\nmachine: built-in\n")
        return removed_n > 0

    def test_an_omitted_zero_is_restored_only_where_it_applies(self):
        os.chdir("..")
        kinds = re.search(r"allowed: (.*)", self.pcollsim("info", "collective.kind"))[1]
        for kind in set(re.split(", | or ", kinds)) - {"parameter-server"}:  # It came later.
            with self.subTest(kind):
                applies = self.store_without_round(kind)
                self.pcollsim("run", kind, "--dry-run", "-o", f"{kind}-again")
                self.assertEqual("  round: 0s\n" in Path(f"{kind}-again/scenario.yaml").read_text(),
                                 applies)

    def test_an_upgraded_sweep_resumes_without_a_note_on_its_format(self):
        self.pcollsim("sweep", "../sweep-defaults", "--set=format=2")
        self.pcollsim("sweep", "../sweep-defaults")
        self.assertIn(" 0 to do", self.errors)
        self.assertNotIn("format", self.errors)


unittest.main()
