"""Each loop of a program with several vectors is a job that agrees with the program's own clock."""
import csv
import os
import random
import re
import shutil
import subprocess
import unittest
from pathlib import Path

import commands

PROGRAM = Path(os.environ["PCS_BUILD"], "tests/library/library_scripted-smpi")
UNCLEAR = "cannot be separated|covers only a part"
PARTIAL = "only one loop"


class Script:
    """The input of scripted.c."""

    def __init__(self, name="runs/run"):
        self.name, self.lines, self.vectors_n, self.loops_n = name, [], 0, 0

    def add(self, word, first=0, second=0, *text):
        self.lines.append(" ".join(map(str, (word, first, second, *text))))

    def open(self, rule, elements=256):
        self.add("open", self.vectors_n, elements, rule)
        self.vectors_n += 1
        return self.vectors_n - 1

    def loop(self, steps, *vectors, spread_us=10000):
        self.add("loop", steps, spread_us, *vectors)
        self.loops_n += 1
        return self.loops_n - 1

    def path(self, vector):
        return f"{self.name}-{vector + 1}" if vector else self.name


class Case(commands.Case):
    def record(self, script, ranks=4):
        Path("script.txt").write_text("\n".join(script.lines))
        self.pcollsim("platform", "flat", f"--ranks={ranks}", "-o", "net.xml", "--hostfile=hosts")
        result = subprocess.run(
            [os.environ["PCS_SMPIRUN"], "-np", str(ranks), "-platform", "net.xml", "-hostfile",
             "hosts", "--log=root.thres:warning", PROGRAM], text=True, capture_output=True,
            env={**os.environ, "PCOLL_RECORD": script.name})
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        self.printed = [list(map(float, line.split())) for line in result.stdout.splitlines()]

    def clock(self, *loops):
        """Returns the step time, the mean latency and the mean own time that the ranks measured."""
        job_s = job_steps = whole_s = inside_s = calls = 0
        for loop in loops:
            _, firsts, ends, steps, insides = zip(*(row for row in self.printed if row[0] == loop))
            job_s += max(ends) - max(firsts)
            job_steps += max(steps)
            whole_s += sum(ends) - sum(firsts)
            inside_s += sum(insides)
            calls += sum(steps)
        return job_s / job_steps, inside_s / calls, (whole_s - inside_s) / calls

    def report(self, *operands):
        return commands.one_line(self.pcollsim("report", *operands))

    def jobs(self, *operands):
        """Returns the kind, the step time and the latency of each row."""
        text = self.pcollsim("report", *operands, "--format=csv")
        rows = [row for row in csv.DictReader(text.splitlines()) if not row["run_id"]]
        steps, waits = ([row for row in rows if row["metric"] == metric]
                        for metric in ("step_time_s", "latency_mean_s"))
        return sorted((step["kind"], float(step["value"]), float(wait["value"]))
                      for step, wait in zip(steps, waits))

    def imported_own_time(self, path):
        rows = list(csv.DictReader(self.pcollsim("workload", "import", path).splitlines()))
        return sum(float(row["seconds"]) for row in rows) / len(rows)

    def check_random_program(self, seed):
        draw, script = random.Random(seed), Script()
        form = ("in turn", "reopened", "warmed up", "alternating")[seed % 4]
        has_turns = form in ("warmed up", "alternating")
        loss_use = draw.choice(["never", "each step", "each loop", "at the end"])
        border = draw.choice(["rest", "barrier", None])
        loss = script.open("sync", 1)
        if draw.randrange(2):
            script.add("sum", script.open("sync", 1 << 16), draw.randrange(3))

        def open_tensors(rule):
            return [script.open(rule, draw.choice([2, 64, 256]) if i or not has_turns else 256)
                    for i in range(draw.randint(1, 3))]

        def run(vectors, steps):
            loop = script.loop(steps, *vectors, *[loss] * (loss_use == "each step"))
            for vector in vectors if border else []:
                script.add(border, vector)
            script.add("sum", loss, int(loss_use == "each loop"))
            return loop

        rules = draw.choices(["sync", "solo", "majority", "quorum 75%"], k=draw.randint(2, 4))
        tensors = [[] if form == "reopened" else open_tensors(rule) for rule in rules]
        loops = [[run(vectors, draw.randint(1, 5) if form == "warmed up" else 30)]
                 if has_turns else [] for vectors in tensors]
        for rule, vectors, own in zip(rules, tensors, loops):
            vectors += [] if vectors else open_tensors(rule)
            own.append(run(vectors, draw.choice([40, 40, 64, 100])))
            for vector in vectors if form == "reopened" else []:
                script.add("close", vector)
        script.add("sum", loss, int(loss_use == "at the end"))
        shutil.rmtree("runs", ignore_errors=True)
        self.record(script, draw.randint(2, 6))

        singles = []
        for rule, vectors, own in zip(rules, tensors, loops):
            path = script.path(draw.choice(vectors))
            [(kind, step_s, latency_s)] = self.jobs(path)
            singles.append((kind, step_s, latency_s))
            self.assertEqual(kind, rule.split()[0])
            expected = self.clock(*own)
            self.assert_near(self.imported_own_time(path), expected[2],
                             0.02 if has_turns else 0.001)
            self.assertIn(PARTIAL, self.errors)
            if re.search(UNCLEAR, self.errors):
                self.assertIsNone(border)
                continue
            self.assert_near(step_s, expected[0], 0.05 if has_turns or not border else 0.02)
            if not has_turns:
                self.assertAlmostEqual(latency_s, expected[1], delta=0.005 * step_s)
        self.assertEqual(self.jobs("runs"), sorted(singles))

    def check_random_programs(self, seeds):
        for seed in seeds:
            with self.subTest(seed=seed):
                self.check_random_program(seed)


class Examples(Case):
    def record_in_turn(self, *rules, turns=1, steps=64, border="rest"):
        script = Script()
        for vector in [script.open(rule) for rule in rules] * turns:
            script.loop(steps, vector)
            script.add(border, vector)
        self.record(script)

    def test_rules_in_turn(self):
        self.record_in_turn("sync", "solo")
        speedup = self.clock(0)[0] / self.clock(1)[0]
        self.assertNotRegex(self.report("runs"), f"{UNCLEAR}|{PARTIAL}|includes the|Cannot")
        self.assert_near(self.value("speedup_goodput", "solo", "runs"), speedup, 0.02)
        self.assert_near(self.value("speedup_goodput", "sync", "runs", "--baseline=solo"),
                         1 / speedup, 0.02)
        self.assertIn(PARTIAL, self.report("runs/run-2"))
        text = commands.one_line(self.pcollsim("compare", "runs", "--measured=runs/run-2",
                                               "--rules=solo", "--seeds=1"))
        self.assertIn(PARTIAL, text)
        self.assert_near(1 + float(re.search(r"row: \+(\S+) %", text)[1]) / 100, speedup, 0.05)

    def test_a_gradient_for_each_epoch(self):
        for rule in "sync", "solo":
            script = Script(f"runs/{rule}")
            loss = script.open("sync", 1)
            for spread_us in 1, 40000:
                gradient = script.open(rule)
                script.loop(64, gradient, spread_us=spread_us)
                script.add("sum", loss, 1)
                script.add("close", gradient)
            self.record(script)
            for epoch, (_, step_s, _) in zip((0, 1), self.jobs(script.name), strict=True):
                self.assert_near(step_s, self.clock(epoch)[0], 0.02)
        text = self.report("runs")
        self.assertNotRegex(text, f"Keep|Cannot|includes the|{PARTIAL}")
        self.assertEqual(self.report("runs/solo-3", "runs/sync", "runs/solo"), text)

    def test_skipped_steps(self):
        rules = "backup-workers", "solo next_step=newest", "sync"
        for i, rule in enumerate(rules):
            script = Script(f"alone/{i}")
            script.loop(64, script.open(rule))
            script.add("rest")
            self.record(script)
        self.record_in_turn(*rules)
        self.assertNotRegex(self.report("runs"), f"{UNCLEAR}|info.next")
        for found, expected in zip(self.jobs("runs"), self.jobs("alone"), strict=True):
            self.assert_near(found[1], expected[1], 0.01)

    def test_an_evaluation_is_no_job(self):
        script = Script()
        gradient, loss = script.open("solo"), script.open("sync", 1)
        for _ in range(3):
            script.loop(20, gradient)
            script.loop(8, loss)
        self.record(script)
        self.assertEqual(len(self.jobs("runs")), 1)
        self.assertIn("(sync, 16 of 24 calls)", self.report("runs"))
        self.assertNotRegex(self.report("runs"), UNCLEAR)

    def test_no_verdict_on_a_part_of_a_loop(self):
        for rule in "sync", "solo":
            script = Script(f"runs/{rule}")
            frozen, head = script.open(rule, 4096), script.open(rule)
            script.loop(32, frozen, head)
            script.loop(64, head)
            self.record(script)
        self.assertRegex(self.report("runs"), "^Cannot tell.*covers only a part")

    def test_no_verdict_on_loops_that_overlap(self):
        script = Script()
        earlier, solo, sync = script.open("solo", 64), script.open("solo"), script.open("sync")
        script.loop(32, sync)
        script.loop(30, earlier, spread_us=400000)
        script.loop(32, solo)
        self.record(script)
        self.assertRegex(self.report("runs"), "^Cannot tell.*cannot be separated")
        text = commands.one_line(self.pcollsim("compare", "runs/run-3", "--measured=runs/run-2",
                                               "--rules=solo", "--seeds=1"))
        self.assertIn("cannot be separated", text)
        self.assertIn("Cannot tell what the rule", text)

    def test_a_job_that_was_killed_as_a_loop_began(self):
        self.record_in_turn("sync", "solo")
        for manifest in Path("runs").glob("*/recording.yaml"):
            manifest.write_text(manifest.read_text().replace("closed: true\n", ""))
        file = Path("runs/run-2/rank-1.csv")
        file.write_text(file.read_text().splitlines(True)[0])
        self.assertRegex(self.report("runs"), "leaves out vectors.*run-2")


class FewPrograms(Case):
    def test_random_programs(self):
        self.check_random_programs(range(4))


class ManyPrograms(Case):
    def test_random_programs(self):
        self.check_random_programs(range(4, 200))


if __name__ == "__main__":
    unittest.main()
