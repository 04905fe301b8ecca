"""Goodput is measured in one window for all ranks, from when the last one leaves the warm-up."""
import math
import random
import re
import statistics
import unittest
from pathlib import Path

from commands import Case, first_paragraph, lognormal, one_line, read
from edited_results import make_table_old, mark_release, rewrite

TRACE = {"compute": {"distribution": "trace", "file": "trace.csv"}}
SLOW_START = {"ranks": 2, "steps": 16, "workload": TRACE,
              "collective": {"kind": "sync", "bytes": "1KiB", "sync_period": 8}}
KINDS = {"collective.kind": ["sync", "solo"]}
SKIPPED = "-3"


def write_trace(seconds, ranks, steps):
    rows = (f"{rank},{step},{seconds(rank, step)}\n" for rank in range(ranks)
            for step in range(steps))
    Path("trace.csv").write_text("rank,step,seconds\n" + "".join(rows))


def write_slow_start():
    """The ranks take turns at being slow, and rank 0 needs a second for its first step."""
    write_trace(lambda rank, step: 1 if rank == step == 0 else 0.02 if (rank + step) % 2 else 0.01,
                2, 16)


def make_folder_old(folder):
    mark_release(folder, "1.2.0")
    make_table_old(f"{folder}/summary.csv")


class Window(Case):
    def run_job(self, scenario, *settings, folder="run"):
        self.pcollsim("run", self.write("job.yaml", scenario), "-o", folder, "--force",
                      *(f"--set={setting}" for setting in settings))
        return read(f"{folder}/summary.csv")[0]

    def test_a_slow_first_step_does_not_reverse_the_verdict(self):
        """The other 15 steps take 0.30 s with sync. With solo, rank 0 computes for 0.23 s."""
        write_slow_start()
        text = self.sweep(SLOW_START, KINDS)
        self.assertIn("solo gives 30 % more goodput", first_paragraph(text))
        self.assertRegex(text, r"\nsolo +15\.3 ms .* 1\.30\n")
        self.assertNotRegex(text, "Caveat|Note")
        sync, solo = read("sweep/results.csv")
        self.assert_near(solo["throughput_job"], 15 / 0.23)
        self.assert_near(solo["throughput_slowest"], 12.4, 0.01)
        self.assert_near(sync["throughput_job"], float(sync["throughput_slowest"]), 1e-4)

    def test_a_head_start_is_not_free(self):
        """Unbounded solo: rank 1 ends before rank 0 has left the warm-up, but it is slower."""
        write_trace(lambda rank, step: 1 if rank == step == 0 else 0.02 if rank else 0.01, 2, 16)
        solo = self.run_job(SLOW_START, "collective={kind: solo, bytes: 1KiB}")
        self.assert_near(solo["throughput_job"], 50)

    def test_skipped_steps_shorten_the_window(self):
        """Rank 0 skips about 10 or 30 of 40 steps after its first, and stalls in the last."""
        for slow_s, opens_window in (0.105, True), (0.305, False):
            slow = {(0, 0): slow_s, (0, 39): 0.2}
            write_trace(lambda rank, step: slow.get((rank, step), 0.01 + 0.001 * rank), 3, 40)
            run = self.run_job({"ranks": 3, "steps": 40, "workload": {**TRACE, "skip_times": True}},
                               "collective={kind: solo, bytes: 1KiB, next_step: newest}")
            steps = [row for row in read("run/steps.csv")
                     if row["step"] != "0" and row["taken_round"] != SKIPPED]
            first = {row["rank"]: row for row in reversed(steps)}
            self.assertEqual(int(first["0"]["step"]) <= 20, opens_window)
            self.assertGreater(int(first["0"]["step"]), 5)
            opener = first["0" if opens_window else "2"]
            start_s = float(opener["arrive_s"]) - float(opener["compute_s"])
            end_s = max(float(row["return_s"]) for row in steps if row["fresh"] == "1")
            self.assert_near(run["throughput_job"],
                             (40 - int(opener["step"])) / (end_s - start_s), 1e-9)

    def test_a_slow_start_hardly_changes_a_speedup(self):
        """The reference is the ratio of the whole times of runs without the slow start."""
        rules = {"solo": ", sync_period: 8", "majority": ", max_staleness: 3"}
        errors = {kind: [] for kind in rules}
        job = {"ranks": 16, "steps": 64, "workload": TRACE, "output": {"trace": "summary"}}
        for seed in range(4):
            draw = random.Random(seed)
            times = [[draw.lognormvariate(math.log(0.02), 0.3) for _ in range(64)]
                     for _ in range(16)]
            runs = {}
            for slow_s in 0, 0.3:
                write_trace(lambda rank, step: times[rank][step] + slow_s * (rank == step == 0),
                            16, 64)
                for kind, keys in ("sync", ""), *rules.items():
                    runs[kind, slow_s] = self.run_job(
                        job, f"collective={{kind: {kind}, bytes: 1KiB{keys}}}")
            for kind in rules:
                true = float(runs["sync", 0]["sim_time_s"]) / float(runs[kind, 0]["sim_time_s"])
                errors[kind].append([
                    math.log(float(runs[kind, 0.3][column]) / float(runs["sync", 0.3][column])
                             / true) for column in ("throughput_slowest", "throughput_job")])
        for kind, pairs in errors.items():
            old, new = (statistics.mean(column) for column in zip(*pairs))
            self.assertLess(old, -0.12, kind)
            self.assertLess(abs(new), 0.04, kind)

    def test_all_machines_measure_the_same_window(self):
        write_slow_start()
        for machine in "built-in", "rounds", "smpi":
            self.pcollsim("run", self.write("job.yaml", SLOW_START), "--set=collective.kind=solo",
                          "--machine", machine, "-o", machine)
            self.assert_near(read(f"{machine}/summary.csv")[0]["throughput_job"], 15 / 0.23)

    def test_old_folders_are_corrected_from_their_steps(self):
        write_slow_start()
        for kind in "sync", "solo":
            self.run_job(SLOW_START, f"collective.kind={kind}", folder=kind)
            make_folder_old(kind)
        self.assertIn("solo gives 30 % more goodput", self.pcollsim("report", "sync", "solo"))

    def test_uncorrected_goodput_is_named_and_never_paired_with_corrected(self):
        write_slow_start()
        for kind in "sync", "solo":
            self.run_job(SLOW_START, f"collective.kind={kind}", "output.trace=summary", folder=kind)
        make_folder_old("solo")
        note = "1 of 2 runs is from release 1.2.0,"
        self.assertRegex(one_line(self.pcollsim("report", "sync", "solo")), f"^Cannot tell.*{note}")
        self.assertIn(note, self.pcollsim("report", "sync", "solo", "--format", "html"))
        self.assert_near(self.value("goodput", "solo", "sync", "solo"), 24.8, 0.01)
        self.assertIn(note, self.errors)
        self.assertEqual(self.groups("speedup_goodput", "sync", "solo"), [])
        self.assertNotIn("from release", self.pcollsim("report", "sync"))
        make_folder_old("sync")
        self.assertRegex(one_line(self.pcollsim("report", "sync", "solo")),
                         "^Keep sync.*2 of 2 runs are from release 1.2.0,")

    def test_a_users_column_of_that_name_stays_theirs(self):
        write_slow_start()
        self.sweep(SLOW_START, KINDS)
        make_table_old("sweep/results.csv")
        rewrite("sweep/results.csv",
                lambda i, cells: cells + [f"mine {i}" if i else "throughput_job"])
        self.assert_near(self.value("goodput", "solo", "sweep/results.csv"), 24.8, 0.01)
        for _ in range(2):
            self.sweep(SLOW_START, KINDS)
            header, _, solo = Path("sweep/results.csv").read_text().splitlines()
            self.assertTrue(header.endswith(",words_bound,user.throughput_job"))
            self.assertTrue(solo.endswith(",mine 2"))
            self.assert_near(self.value("goodput", "solo", "sweep/results.csv"), 130.4)

    def test_a_summary_needs_no_line_end_but_its_whole_last_cell(self):
        self.run_job({**SLOW_START, "workload": {"compute": lognormal("1ms", 0.3)}},
                     "output.trace=summary")
        file, expected = Path("run/summary.csv"), self.pcollsim("report", "run")
        whole = file.read_text().rstrip()
        file.write_text(whole)
        self.assertEqual(self.pcollsim("report", "run"), expected)
        for cut in r",$", r"0,,$", r",1,1,0,,$", r"ries,.*$", r"\d(,[^,]*){8}$":
            file.write_text(re.sub(cut, "", whole))
            self.assertIn("cut off", self.refused("report", "run"))


if __name__ == "__main__":
    unittest.main()
