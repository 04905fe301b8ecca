"""Values that the simulation cannot represent are refused, but stored runs can be repeated."""
import re
import shutil
import subprocess
import unittest

from commands import PCOLLSIM, SOURCE, Case, read
from edited_results import edit

SELECTING = [f"kind: {kind}" for kind in ("topka", "topkdsa", "gtopk", "gaussiank", "oktopk")] + [
    "kind: solo, sparse: topka, late: replace"]


class Refusals(Case):
    def job(self, scale, collective, more=""):
        return self.write_text("job.yaml", f"ranks: 4\nsteps: 2\nplatform:\n  scale: {scale}\n"
                                           f"collective: {{{collective}}}\n{more}")

    def test_a_scale_must_keep_k(self):
        """k is 300. Scales of 35, 40, 45 and 700 leave 9, 8, 7 and 0 entries."""
        for rule in SELECTING:
            collective = f"{rule}, elements: 600000, density: 0.05%"
            for scale in 35, 45:
                self.pcollsim("run", self.job(scale, collective), "--estimate")
            for scale, k in (40, 320), (700, 0):
                text = self.refused("run", self.job(scale, collective), "-o", "out")
                self.assertRegex(text, f"^job.yaml:4:10: platform.scale: .*k from 300 to {k};")
                advised = re.search(r"such as (\d+)", text)[1]
                self.pcollsim("run", self.job(advised, collective), "--estimate")
        self.pcollsim("run", self.job(700, "kind: dense, elements: 600000"), "--estimate")

    def test_k_is_that_of_a_shard(self):
        collective = "kind: topka, elements: 600000, density: 0.05%"
        self.pcollsim("run", self.job(60, collective), "--estimate")
        self.assertIn("k of a shard from 75 to 60;",
                      self.refused("run", self.job(60, collective, "replica_gpus: 4\n")))

    def test_a_scale_must_keep_the_elements(self):
        self.assertIn("the elements from 4100 to 5000;",
                      self.refused("run", self.job(1000, "kind: sync, elements: 4100")))
        self.pcollsim("run", self.job(1000, "kind: sync, elements: 4800"), "--estimate")

    def test_no_refused_scale_is_advised(self):
        """k is 1100, which scales of 64 and 128 move by 1 and 4.7 %, but 256 by 7 %."""
        job = self.job(1, "kind: gaussiank, elements: 440000000, density: 0.00025%")
        advised = set()
        for mib in 45, 60, 90, 150, 300:
            text = subprocess.run([PCOLLSIM, "sweep", job, "--set=ranks=2", "--repeat=1", "-o", "s",
                                   f"--memory={mib}MiB"], capture_output=True, text=True).stderr
            advised.update(re.findall(r"platform.scale: (\d+)", text))
        self.assertIn("128", advised)
        self.assertNotIn("256", advised)

    def test_degrees_of_freedom_start_at_a_half(self):
        def job(freedom):
            return self.job(1, "kind: gaussiank, elements: 5000",
                            f"gradients:\n  values: student-t\n  freedom: {freedom}\n")

        self.assertRegex(self.refused("run", job(0.49)),
                         "^job.yaml:8:12: gradients.freedom: .*too small; .* from 0.5")
        for freedom in 0.5, 1e9:
            self.pcollsim("run", job(freedom), "-o", "out", "--force")


class StoredByRelease2(Case):
    """Release 2.0.0 wrote the folders in rounding/, with a scale of 256 and 0.4 degrees."""

    def setUp(self):
        super().setUp()
        shutil.copytree(SOURCE / "tests/scenario/rounding", ".", dirs_exist_ok=True)

    def test_a_result_reports_its_figures_and_is_repeated(self):
        [stored] = read("result/summary.csv")
        self.assert_near(self.value("sim_time_s", "topka", "result"), float(stored["sim_time_s"]))
        self.pcollsim("run", "result", "-o", "first")
        self.pcollsim("run", "first", "--machine=smpi", "-o", "second")
        self.pcollsim("sweep", "result", "--repeat=2", "-o", "seeds")
        self.assertIn(" 0 to do", self.told("sweep", "seeds"))
        for table in "first/summary.csv", "second/summary.csv", "seeds/results.csv":
            self.assert_near(read(table)[0]["sim_time_s"], float(stored["sim_time_s"]), 0.01)

    def test_a_changed_result_is_a_new_scenario(self):
        again = "run", "result/scenario.yaml", "-o", "again"
        self.assertIn("gradients.freedom", self.refused(*again, "--set=steps=3"))
        self.assertIn("platform.scale", self.refused(*again, "--set=gradients.freedom=3"))
        self.pcollsim(*again, "--set=gradients.freedom=3", "--set=platform.scale=4")
        self.assertIn("gradients.freedom",
                      self.refused("sweep", "result", "--vary=steps=2,3", "-o", "steps"))
        edit("result/scenario.yaml", "steps: 2", "steps: 3")
        for file in "result", shutil.copy("result/scenario.yaml", "."):
            self.assertIn("gradients.freedom", self.refused("run", file, "-o", "edited"))

    def test_a_sweep_is_collected_shown_and_resumed(self):
        stored = read("sweep/results.csv")
        shutil.move("sweep/results.csv", "stored.csv")
        self.pcollsim("sweep", "sweep", "--collect")
        self.assertEqual(read("sweep/results.csv"), stored)
        self.pcollsim("sweep", "sweep", "--list")
        self.assertIn("scale: 256",
                      self.pcollsim("sweep", "sweep", "--scenario", stored[-1]["run_id"]))
        for options in [], ["--repeat=2"], []:
            self.pcollsim("sweep", "sweep", *options)
        self.assertEqual(len(read("sweep/results.csv")), 4)

    def test_a_changed_sweep_is_a_new_one(self):
        for option in "--set=steps=3", "--vary=steps=2,3":
            self.assertIn("gradients.freedom", self.refused("sweep", "sweep", option))
        edit("sweep/sweep.yaml", "steps: 2", "steps: 3")
        self.assertIn("gradients.freedom", self.refused("sweep", "sweep"))


unittest.main()
