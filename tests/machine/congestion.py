"""SMPI, as it is shipped, gives the steps of the built-in machine on busy and weak links.

PCS_SEED=N repeats one drawn job.
"""
import os
import random
import re
import shutil
import unittest
from pathlib import Path
from unittest import mock

import commands
import smpirun_case

ONE_SEED = os.environ.get("PCS_SEED")
BOUND = 0.01
# SimGrid's lazy update misses the steps of these jobs by more than the bound.
SENSITIVE_SEEDS = [102, 93, 44]
FULL = '<prop id="network/optim" value="Full"/>'
LAZY = "--cfg=network/optim:Lazy"


def draw_job(seed):
    draw = random.Random(seed)
    platform = {"preset": "cray-xc", "groups": draw.randint(2, 4),
                "blue_links": draw.choice([1, 2, 4, 8])}
    if draw.random() < 0.6:
        platform |= {"background": "blue", "background_share": draw.choice([0.3, 0.5, 0.7]),
                     "background_spread": draw.choice([0, 0.1, 0.2])}
    else:
        platform |= {"reduced": "blue", "reduced_links": 1, "reduced_to": draw.choice([0.1, 0.4])}
    kind = draw.choice([{"kind": "sync"}, {"kind": "majority"},
                        {"kind": "solo", "max_staleness": 4}])
    return {"format": 2, "ranks": draw.randint(6, 32), "steps": 16, "seed": seed,
            "platform": platform, "placement": draw.choice(["round-robin-groups", "random"]),
            "collective": {**kind, "bytes": draw.choice(["1MiB", "4MiB", "16MiB"])},
            "workload": {"compute": commands.lognormal("5ms", draw.choice([0.01, 0.1, 0.3]))}}


def take_step_s(folder):
    step_s = 1 / float(commands.read(f"{folder}/summary.csv")[0]["throughput_job"])
    shutil.rmtree(folder)
    return step_s


class Case(smpirun_case.Case):
    def step_s(self, *arguments):
        self.pcollsim("run", "job.yaml", *arguments, "-o", "out")
        return take_step_s("out")

    def start(self, seed):
        """Returns the step on the built-in machine."""
        self.job = draw_job(seed)
        self.write("job.yaml", self.job)
        return self.step_s("--machine=built-in")

    def check_jobs(self, seeds):
        errors = []
        for seed in [int(ONE_SEED)] if ONE_SEED else seeds:
            right_s = self.start(seed)
            errors.append(abs(self.step_s("--machine=smpi") / right_s - 1))
            with self.subTest(seed=seed, job=self.job):
                self.assertLess(errors[-1], BOUND)
        print(f"The worst of {len(errors)} steps is {100 * max(errors):.2g} % off.")


class Few(Case):
    def test_jobs_that_the_lazy_update_misses(self):
        self.check_jobs(SENSITIVE_SEEDS)


class Many(Case):
    def test_random_jobs(self):
        self.check_jobs(range(150))


class OwnFile(Case):
    FILES = "--set=platform={file: net.xml, hostfile: hosts}", "--set=placement=block"

    def setUp(self):
        super().setUp()
        self.right_s = self.start(SENSITIVE_SEEDS[0])
        self.pcollsim("platform", "job.yaml", "-o", "written.xml", "--hostfile=hosts")
        self.state("")

    def state(self, setting):
        text = Path("written.xml").read_text()
        self.assertIn(FULL, text)
        Path("net.xml").write_text(text.replace(FULL, setting))

    def is_right(self, step_s):
        return abs(step_s / self.right_s - 1) < BOUND

    def plain(self, *options):
        """Returns the stored scenario."""
        done = self.attempt_smpirun(self.job["ranks"], "hosts", "job.yaml", "-o", "out",
                                    options=options)
        self.assertEqual(done.returncode, 0, done.stderr)
        return Path("out/scenario.yaml").read_text()

    def test_run_turns_the_full_update_on_and_records_no_option(self):
        self.pcollsim("run", "job.yaml", *self.FILES, "-o", "out")
        self.assertNotIn("simgrid_options", Path("out/scenario.yaml").read_text())
        self.assertNotIn("network/optim", self.pcollsim("report", "out", "--format=wide"))
        self.assertTrue(self.is_right(take_step_s("out")))
        line = self.pcollsim("run", "job.yaml", *self.FILES, "--dry-run", "-o", "files")
        self.assertEqual(re.findall(r"network/optim:\w+", line), ["network/optim:Full"])

    def test_plain_smpirun_gets_it_too_and_still_knows_the_network(self):
        self.assertNotRegex(self.plain(), "simgrid_options|net.xml")
        self.assertTrue(self.is_right(take_step_s("out")))

    def test_the_users_choice_holds(self):
        self.assertIn('simgrid_options: "network/optim:Lazy"', self.plain(LAZY))
        lazy_s = take_step_s("out")
        self.assertFalse(self.is_right(lazy_s))
        launcher = f"{commands.SOURCE}/tests/helpers/lazy_smpirun.sh"
        with mock.patch.dict(os.environ, PCOLLSIM_SMPIRUN=launcher):
            self.assertEqual(self.step_s(*self.FILES), lazy_s)
        self.state(FULL.replace("Full", "Lazy"))
        self.assertEqual(self.step_s(*self.FILES), lazy_s)

    def test_a_scenario_that_states_the_full_update_runs(self):
        stated = "--set=platform.simgrid_options=network/optim:Full"
        self.assertTrue(self.is_right(self.step_s("--machine=smpi", stated)))
        self.state(FULL.replace("Full", "Lazy"))
        self.assertIn("cannot pass options", self.refused("run", "job.yaml", *self.FILES, stated))


if __name__ == "__main__":
    unittest.main()
