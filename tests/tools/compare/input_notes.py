"""An answer says what it has assumed about its input, and where a sweep would differ."""
import itertools
import re
import unittest
from pathlib import Path

from recordings import Case, commands, draw_times, write_log, write_recording

QUICKLY = "--rules", "solo", "--machine", "rounds", "--gradient", "1MB"
USUAL = commands.lognormal("100ms", 0.3)


class GradientSize(Case):
    def test_only_the_default_is_called_assumed(self):
        for size in [], ["--gradient", "400MB"]:
            self.compare("{distribution: lognormal, median: 1s, sigma: 0.3}", "--ranks", 4,
                         "--rules", "solo", "--machine", "rounds", "--seeds", 3, *size)
            for text in self.text, Path("compare.html").read_text():
                self.assertIn("Memory: up to", text)
                for words in "GB with the assumed gradient size", "(assumed)":
                    self.assertEqual(words in text, not size)


class Network(Case):
    RANGE = r"\+\d+ to \+\d+( |&nbsp;)%"

    def write(self, names, transfer_s, slow_s=0.3, setup_s=0):
        """Rank 2 takes slow_s, and the others about 0.1 s."""
        lines = ["rank,step," + names]
        for step, row in enumerate(draw_times(4, 40, 0.1, 0.02)):
            owns = [slow_s if rank == 2 else own for rank, (own, _) in enumerate(row)]
            whole = max(owns) + transfer_s + setup_s * (step == 0)
            for rank, own in enumerate(owns):
                times = {"step_s": whole, "compute_s": own, "comm_s": whole - own,
                         "elapsed_s": 10 * whole, "nccl_s": whole - own + 0.06}
                lines.append(f"{rank},{step}," + ",".join(f"{times[name]:.5f}"
                                                          for name in names.split(",")))
        Path("log.csv").write_text("\n".join(lines) + "\n")
        return "log.csv"

    def test_an_unknown_network_gives_a_range(self):
        log = self.write("compute_s", 0.2)
        self.compare(log, "--rules", "solo", "--machine", "rounds")
        self.assertRegex(self.lines[0], r"^Fix rank 2: 1\.\d to (2\.9|3\.0) times the samples")
        page = commands.one_line(Path("compare.html").read_text())
        for text in self.text, page:
            self.assertRegex(text, self.RANGE)
            self.assertIn("Give --platform and --gradient", text)
        self.assertNotIn("95 % interval", page)
        for arguments in ([log, "--platform", "h100-ndr", "--gradient", "400MB"],
                          [write_recording("real", draw_times(4, 40, 0.1, 0.3), 1000000, 1e9)]):
            self.compare(*arguments, *QUICKLY)
            self.assertNotRegex(self.text, self.RANGE)

    def test_only_the_low_and_high_columns_hold_the_range(self):
        log = self.write("compute_s", 0.2)
        self.compare(log, "--rules", "solo", "--seeds", 1, "--platform", "h100-ndr", "--gradient",
                     "400MB")
        named = self.rows
        self.compare(log, "--rules", "solo", "--seeds", 1)
        for rule, row in self.rows.items():
            for column in "step_s", "more_steps", "more_samples":
                self.assertEqual(row[column], named[rule][column])
        self.assertLess(self.figure("sync evened out", "more_steps_low"),
                        self.figure("sync evened out", "more_steps") - 0.5)

    def test_a_healthy_job_has_no_note(self):
        self.compare(self.write("step_s,comm_s", 0.002, slow_s=0.1), *QUICKLY)
        self.assertNotRegex(self.text, "Note:")

    def test_the_network_is_fitted_to_a_logged_step(self):
        """Without rank 2, a step takes about 0.1 + 0.2 s instead of 0.3 + 0.2 s."""
        for names in "compute_s,comm_s,step_s", "step_s,comm_s":
            for options in [], ["--platform", "a100-hdr"]:
                self.compare(self.write(names, 0.2), *options, "--no-overlap", "--rules=solo")
                self.assert_near(self.figure("sync", "step_s"), 0.5, 0.01)
                self.assert_near(self.figure("sync evened out", "more_steps"),
                                 0.5 / 0.302 - 1, 0.03)

    def test_a_stated_network_gives_one_gain_and_is_checked(self):
        self.compare(self.write("step_s,comm_s", 0.2), "--platform", "h100-ndr", "--gradient",
                     "400MB", *QUICKLY)
        self.assertNotRegex(self.text, self.RANGE)
        self.assertIn("A real step took 0.5 s, but a simulated one takes 0.3", self.text)

    def test_a_long_first_step_is_not_fitted(self):
        self.compare(self.write("step_s,comm_s", 0.002, setup_s=20), *QUICKLY)
        self.assertLess(self.figure("sync", "step_s"), 0.31)

    def test_no_advised_rule_may_lose(self):
        for ranks, sigma in itertools.product([4, 16], [0.05, 0.2, 0.4]):
            write_log("log.csv", draw_times(ranks, 64, 0.3, sigma))
            self.compare("log.csv", "--seeds", 1, "--machine", "rounds")
            with self.subTest(ranks=ranks, sigma=sigma):
                self.assertNotRegex(self.text, r"(gives?|less than) -\d")
                self.assertFalse([line for line in self.lines if re.match(r">.* -\d+ to ", line)])


class LoneWait(Case):
    def write_loaders(self, ranks, slow, timer, wait="wait_s"):
        """The first ranks load slowly. Both kinds of timer include the allreduce."""
        lines = [f"rank,step,{timer},{wait}"]
        for step, row in enumerate(draw_times(ranks, 60, 0.3, 0.02)):
            data = [0.003 + (rank < slow) * (0.15 + step % 7 / 100) for rank in range(ranks)]
            whole = max(own + loading for (own, _), loading in zip(row, data)) + 0.02
            lines += [f"{rank},{step},{whole - loading * (timer == 'compute_s'):.4f},{loading:.4f}"
                      for rank, loading in enumerate(data)]
        Path("log.csv").write_text("\n".join(lines) + "\n")
        return "log.csv"

    def test_slow_loaders_are_never_hidden_silently(self):
        for job in [*itertools.product([4, 16], [1, 2, 3], ["compute_s"]), (2, 1, "step_s")]:
            with self.subTest(job):
                self.assertIn("wait_s may be work, waiting or no time",
                              self.refused("compare", self.write_loaders(*job)))

    def test_a_name_or_the_option_settles_it(self):
        stated = ["--column", "compute_s", "--times-are-compute"]
        for wait, options in ("allreduce_s", []), ("wait_s", stated):
            self.compare(self.write_loaders(16, 1, "compute_s", wait), *options, *QUICKLY)
            self.assertNotIn("cannot tell", self.text)


class SlowMajority(Case):
    def test_the_ranks_are_not_called_equally_fast(self):
        for compute, words in (("150ms", "No single rank is the slowest"),
                               (commands.lognormal("150ms", 0.002),
                                "Slow ranks are not found if they are the majority")):
            job = {"format": 2, "ranks": 16, "collective": {"kind": "sync"},
                   "workload": {"compute": compute, "delay": stall(0.15, ranks="1-15")}}
            self.compare(self.write("job.yaml", job), *QUICKLY, "--seeds", 1)
            page = commands.one_line(Path("compare.html").read_text())
            self.assertIn("The ranks wait for each other only 3 % of the time", self.text)
            self.assertIn(words, page)
            self.assertNotRegex(self.text + page, "equally fast|chance explains")


def trace(name):
    return {"distribution": "trace", "file": name}


def stall(seconds, **selection):
    return {"distribution": "where", **selection, "of": commands.constant(f"{seconds}s")}


class Scenarios(Case):
    def compare_job(self, workload, **keys):
        job = {"ranks": 8, "steps": 64, "workload": {"compute": USUAL, **workload}, **keys}
        self.compare(self.write("job.yaml", job), *QUICKLY)
        return self.text

    def test_files_of_other_seeds_are_not_read(self):
        write_log("t1.csv", draw_times(8, 64, 0.1, 0.3))
        write_log("t7.csv", draw_times(8, 64, 0.1, 0.1))
        for key in "compute", "delay":
            self.assertIn("only those of seed 7 were read",
                          self.compare_job({key: trace("t{seed}.csv")}, seed=7))
            self.assertNotIn("{seed}", self.compare_job({key: trace("t7.csv")}))
        self.compare('{distribution: trace, file: "t{seed}.csv"}', "--ranks", 8, *QUICKLY)
        self.assertIn("only those of seed 1 were read", self.text)

    def test_an_unusual_warm_up_is_named(self):
        write_log("t.csv", [[(0.1, 20)] * 8, *draw_times(8, 63, 0.1, 0.3)])
        for workload in [{"delay": stall(20, steps=0, ranks=3)}, {"delay": stall(20, steps=0)},
                         {"compute": trace("t.csv")}, {"delay": trace("t.csv")}]:
            with self.subTest(workload):
                self.assertIn("warm-up of 1 step,", self.compare_job(workload))
                self.assertNotIn("warm-up", self.compare_job(workload, warmup=0))
        later = {"delay": stall(20, steps=5)}
        self.assertIn("warm-up of 8 steps,", self.compare_job(later, warmup=8))
        self.assertNotIn("warm-up", self.compare_job(later))
        self.assertIn("All 192 simulated steps lie", self.compare_job({}, steps=999, warmup=200))

    def test_one_step_of_drawn_times(self):
        for step in 0, 40:
            self.assertRegex(self.compare_job({"delay": stall(20, steps=step, ranks=3)}),
                             f"Step {step + 1} of 64 holds 8. % of all waiting. If it is")
            self.assertIn("one-step", self.rows["solo"]["caveats"])

    def test_a_short_job_is_tested_on_its_own_steps(self):
        for steps, rules in itertools.product([5, 40, 100], ["solo", "local-sgd every=7"]):
            job = {"ranks": 8, "steps": steps, "warmup": 0,
                   "workload": {"compute": USUAL, "delay": stall(1, steps=2, ranks=3)}}
            self.compare(self.write("job.yaml", job), "--rules", rules, "--gradient", "1MB")
            self.assertIn("the gain depends on the length of the run", self.text)

    def test_steady_workloads_get_no_note(self):
        for seed, warmup in itertools.product(range(1, 40, 5), [1, 60]):
            self.compare_job({"compute": commands.lognormal("100ms", 1)}, seed=seed, warmup=warmup)
            self.assertNotRegex(self.text, "warm-up|of all waiting")


class Cure(Case):
    def test_an_advised_repair_is_the_cure(self):
        times = [[(own * (1.6 if rank == 5 else 1), 0) for rank, (own, _) in enumerate(row)]
                 for row in draw_times(8, 200, 0.1, 0.25)]
        self.compare(write_log("log.csv", times), *QUICKLY)
        self.assertRegex(self.text, "^Fix rank 5.* [5-9]. % variation. Cure: repair slow ranks")


if __name__ == "__main__":
    unittest.main()
