"""An override means the same for a scenario and for the copy in its result folder."""
import re
import shutil
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, SOURCE, Case, costly, one_line, read
from edited_results import edit

WARNING = "written out"
JOB = {"format": 1, "name": "job", "ranks": 8, "steps": 12, "platform": "edr-fat-tree",
       "collective": "{kind: solo, bytes: 1MB}",
       "workload": "{compute: {distribution: lognormal, median: 1ms, sigma: 0.3}}"}
TRAIN = {"steps": None, "collective": "{kind: sync}",
         "train": "{model: softmax, dimensions: 8, points: 64, eval_points: 8, batch: 16, "
                  "epochs: 2}"}
TRACE = {"workload": "{compute: {distribution: trace, file: 'times{seed}.csv'}}"}


def collective(kind, more=""):
    return {"collective": f"{{kind: {kind}, bytes: 1MB, {more}}}"}


CASES = [
    ({}, "collective.kind=backup-workers"),
    (collective("solo", "late: accumulate"), "collective.kind=backup-workers"),
    (collective("solo", "next_step: own"), "collective.kind=backup-workers"),
    ({}, "platform=h100-ndr"),
    ({}, "platform.preset=ethernet-leaf-spine"),
    ({"costs": "{preset: default}"}, "platform=h100-ndr"),
    ({"platform": "{preset: a100-hdr, slow_hosts: 1, slow_factor: 2}"}, "platform.preset=h100-ndr"),
    ({"platform": "{preset: spec.yaml}"}, "platform.preset=hdr-fat-tree"),
    ({}, "costs.preset=ideal"),
    ({"steps": 1}, "steps=8"),
    ({}, "steps=1"),
    (collective("wagma"), "ranks=32"),
    (collective("wagma", "group: 4"), "ranks=32"),
    (collective("hierarchical-sgd", "levels: 1x2/4xall"), "ranks=16"),
    ({"platform": "{model: aries, chassis: 1, routers: 2}"}, "ranks=32"),
    (collective("quorum", "arrivals: 75%"), "ranks=16"),
    ({"platform": "h100-ndr"}, "ranks=24"),
    ({"collective": "{kind: sync, elements: 1000}"}, "collective.type=float64"),
    (collective("sync", "bucket_bytes: 500KB"), "collective.bytes=2MB"),
    (TRAIN, "train.batch=32"),
    (TRAIN, "train.dimensions=4"),
    ({"steps": 16, **collective("local-sgd")}, "collective.kind=sync"),
    ({"platform": "h100-ndr", "costs": "{round: 0s}"}, "seed=2"),
    ({"format": 0}, "collective.kind=sync"),
    (collective("sync", "schedule_file: 'r{ranks}.csv'"), "ranks=4"),
    (TRACE, "seed=2"),
    ({**TRACE, "name": None, "barrier_steps": "[2, 5]"}, "platform=h100-ndr"),
    ({"workload": "\n  delay:\n    distribution: where\n    ranks: 0,3\n    of: 1ms"},
     "platform=h100-ndr"),
]
# Without a record, nothing tells these from a stated schedule and a stated quorum.
OF_FORMAT_0 = [
    ({"format": 0}, "collective.kind=dense-ovlp"),
    ({"format": 0, **collective("quorum", "candidates: 2, trigger: last")},
     "collective.candidates=4"),
]


def write_job(keys):
    Path("job.yaml").write_text("".join(
        f"{key}: {value}\n" for key, value in {**JOB, **keys}.items() if value is not None))


class StoredOverrides(Case):
    def setUp(self):
        super().setUp()
        Path("spec.yaml").write_text("model: fat-tree\nlinks: 10gbe\n")
        for ranks in "48":
            Path(f"r{ranks}.csv").write_text(self.pcollsim("schedule", "ring", "--ranks", ranks))
        for seed in 1, 2:
            Path(f"times{seed}.csv").write_text("rank,step,seconds\n" + "".join(
                f"{rank},{step},0.0{seed}{(rank * step) % 7}\n"
                for rank in range(8) for step in range(12)))

    def run_id(self, file, *changes, out="out"):
        """Returns None after a refusal."""
        done = subprocess.run([PCOLLSIM, "run", file, "-o", out, "--force",
                               *(f"--set={one}" for one in changes)],
                              capture_output=True, text=True)
        self.assertIn(done.returncode, (0, 2), done.stderr)
        self.errors = done.stderr
        return None if done.returncode else read(f"{out}/summary.csv")[0]["run_id"]

    def store(self, keys):
        """Writes the folder `new`, and `old` as a release without a record did."""
        write_job(keys)
        self.assertTrue(self.run_id("job.yaml", out="new"), self.errors)
        shutil.copytree("new", "old", dirs_exist_ok=True)
        edit("old/manifest.yaml", r"stated: .*\n", "")

    def listed(self, base, kinds="sync, backup-workers"):
        Path("s.yaml").write_text(
            f"format: 1\nscenario: {base}\nvary: {{collective.kind: [{kinds}]}}\n")
        return re.findall(r"(?m)^[0-9a-f]{16}", self.pcollsim("sweep", "s.yaml", "--list"))

    def assert_follows(self, file, change="platform=h100-ndr", more=()):
        right = self.run_id("job.yaml", *more, change)
        self.assertTrue(right, self.errors)
        self.assertEqual(self.run_id(file, change), right, self.errors)
        self.assertNotIn(WARNING, self.errors)
        return right

    @costly
    def test_new_folders_are_right_and_old_ones_are_not_wrong_in_silence(self):
        for keys, change in CASES + OF_FORMAT_0:
            with self.subTest(keys=keys, change=change):
                self.store(keys)
                right = self.assert_follows("new/scenario.yaml", change)
                old = self.run_id("old/scenario.yaml", change)
                if old not in (right, None) and (keys, change) not in OF_FORMAT_0:
                    self.assertIn(WARNING, self.errors)

    def test_repetitions_pass_on_what_is_known(self):
        self.store({})
        self.run_id("new/scenario.yaml", out="again")
        self.assertEqual(read("again/summary.csv")[0]["network"], "edr-fat-tree")
        self.assertEqual(self.listed("again/scenario.yaml"), self.listed("job.yaml"))
        self.run_id("again/scenario.yaml", "ranks=4", out="third")
        self.assert_follows("third/scenario.yaml", more=["ranks=4"])
        self.run_id("old/scenario.yaml", "seed=2", out="again")
        self.assertNotIn(WARNING, self.errors)
        self.listed("again/scenario.yaml")
        self.assertEqual(self.errors.count(WARNING), 1)

    def test_a_sweep_keeps_the_format_of_a_stored_scenario(self):
        self.store({"format": 0})
        self.assertEqual(self.listed("new/scenario.yaml", "solo"), [self.run_id("job.yaml")])

    def test_edited_and_copied_files_keep_their_values(self):
        self.store({})
        shutil.copy("new/scenario.yaml", "copy.yaml")
        edit("new/scenario.yaml", "2e-07", "3e-07")
        for file, call in ("new/scenario.yaml", "3e-07"), ("copy.yaml", "2e-07"):
            self.run_id(file, "costs.preset=ideal")
            self.assertIn(WARNING, self.errors)
            self.assertIn(f"call: {call}", Path("out/scenario.yaml").read_text())

    def test_a_changed_preset_or_a_damaged_record_does_no_harm(self):
        self.store({"platform": "{preset: spec.yaml}"})
        first = self.run_id("job.yaml")
        Path("spec.yaml").write_text("model: flat\n")
        self.assertEqual(self.run_id("new/scenario.yaml", "seed=1"), first)
        for record in "", "{", "[1]", "{ranks: 2}", "{ranks.a: 1, ranks.a.b: ~, x: 1}":
            edit("new/manifest.yaml", "stated: .*", f"stated: '{record}'")
            self.assertEqual(self.run_id("new/scenario.yaml", "seed=1"), first)

    def test_a_moved_project_finds_its_files(self):
        self.store({**TRACE, "platform": "{preset: spec.yaml}",
                    **collective("solo", "schedule_file: 'r{ranks}.csv'")})
        files = list(Path().iterdir())
        Path("moved").mkdir()
        for path in files:
            path.rename("moved" / path)
        changes = ["ranks=4", "seed=2", "costs.preset=ideal"]
        self.assertEqual(self.run_id("moved/job.yaml", *changes) or "refused",
                         self.run_id("moved/new/scenario.yaml", *changes), self.errors)

    def test_a_lost_trace_can_be_replaced(self):
        self.store(TRACE)
        Path("times1.csv").unlink()
        changes = ["workload.compute=1ms", "platform=h100-ndr"]
        self.assertEqual(self.run_id("job.yaml", *changes) or "refused",
                         self.run_id("new/scenario.yaml", *changes))

    @costly
    def test_a_long_record_keeps_the_result_readable(self):
        steps = ",".join(map(str, range(0, 290000, 2)))
        self.write_text("long.yaml",
                        "format: 1\nranks: 2\nsteps: 4\ncollective: {kind: sync, bytes: 8}\n"
                        f"workload:\n  delay: {{distribution: where, of: 1ms, steps: [{steps}]}}\n")
        self.pcollsim("run", "long.yaml", "-o", "long")
        self.assertGreater(Path("long/manifest.yaml").stat().st_size, 2 ** 20)
        self.assertIn("sync", self.pcollsim("report", "long"))
        self.pcollsim("run", "long", "--set", "collective.kind=solo", "-o", "again")

    def test_refusals(self):
        self.store({})
        self.assertIsNone(self.run_id("old/scenario.yaml", "steps=1"))
        self.assertIn(WARNING, self.errors)
        for folder in "old", "new":
            self.assertIsNone(self.run_id(f"{folder}/scenario.yaml", "steps=0"))
            self.assertNotIn(WARNING, self.errors)

    def test_an_override_is_refused_as_it_is_for_the_original(self):
        self.store({})
        for file in "job.yaml", "new/scenario.yaml":
            self.assertIsNone(self.run_id(file, "workload.delay.value=1ms"))

    @costly
    def test_every_writer_of_a_result_folder_keeps_the_record(self):
        write_job({})
        for machine in "smpi", "rounds":
            self.pcollsim("run", "job.yaml", "--machine", machine, "-o", machine)
            self.assert_follows(f"{machine}/scenario.yaml")
        Path("s.yaml").write_text("scenario: job.yaml\nvary: {ranks: [4]}\nrepeat: 2\n")
        self.pcollsim("sweep", "s.yaml", "--keep-runs", "-o", "sweep")
        last = read("sweep/results.csv")[1]["run_id"]
        self.assert_follows(f"sweep/runs/{last}/scenario.yaml", more=["ranks=4", "seed=2"])

    @costly
    def test_compare(self):
        self.store(collective("backup-workers"))
        options = ["--rules", "solo", "--seeds", "1"]
        texts = [one_line(self.pcollsim("compare", file, *options, "--platform", "h100-ndr"))
                 .replace(file, "FILE")
                 for file in ("job.yaml", "new/scenario.yaml", "old/scenario.yaml")]
        self.assertEqual(texts[0], texts[1])
        self.assertIn(WARNING, texts[2] + one_line(self.errors))
        plain = self.pcollsim("compare", "new/scenario.yaml", *options)
        self.assertNotIn(WARNING, one_line(plain + self.errors))

    @costly
    def test_folders_of_releases_are_repeated_quietly(self):
        files = sorted(SOURCE.glob("tests/releases/*/results/*/scenario.yaml"))
        self.assertGreater(len(files), 20)
        for file in files:
            done = subprocess.run([PCOLLSIM, "run", file, "--estimate", "--set=name=again"],
                                  capture_output=True, text=True)
            self.assertNotIn(WARNING, done.stderr, file)


unittest.main()
