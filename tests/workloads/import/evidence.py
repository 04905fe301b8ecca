"""Logs of one job, in which rank 3 loads its data slowly and no timer shows all of its work; and
healthy jobs that must get an answer."""
import contextlib
import pathlib
import random
import re
import textwrap
import types
import unittest
from unittest import mock

from importing import DATA, ImportCase, pcollsim, read_trace, write

LOGS = DATA / "untimed"
RIGHT = read_trace((LOGS / "right.csv").read_text())
MANUAL = DATA.parents[2] / "docs/training/compare.md"
UNTIMED = "so a phase may lack a timer"


def compare(*arguments):
    """The exit code, and the answer on one line."""
    result = pcollsim("compare", *arguments, "--seeds", 1, "--rules", "solo",
                      "--platform", "h100-ndr", "--gradient", "400MB")
    return result.returncode, " ".join(result.stdout.split())


def log_of(header, ranks, steps, row):
    lines = [",".join(map(str, (rank, step, *row(rank, step))))
             for step in range(steps) for rank in range(ranks)]
    return write("log.csv", f"rank,step,{header}\n" + "\n".join(lines) + "\n")


class Stragglers(ImportCase):
    def test_blocking_times_reveal_the_straggler(self):
        # The loading of the first rank to arrive, up to 6 ms, is in no column.
        self.offers(RIGHT, UNTIMED, LOGS / "no-loader.csv", tolerance=0.007)
        self.offers(RIGHT, UNTIMED, LOGS / "two-timers.csv", tolerance=0.007)
        self.says(r"column compute_ms \+ untimed", LOGS / "two-timers.csv",
                  "--column", "compute_ms+untimed")
        self.gives(RIGHT, LOGS / "ar.csv", says="column iteration_ms - ar_ms")
        # With a random time of another rank in its place, the steps of right.csv gain 58.7 %.
        for name, *options in ["two-timers", "--column", "compute_ms + untimed"], ["ar"]:
            self.assertRegex(compare(LOGS / f"{name}.csv", *options)[1], "^Fix rank 3.*? 59 %")

    def test_whole_steps_cannot_tell(self):
        for name, clue in ("late-timer", "The suspect is rank 3,"), ("loader-only", "whole steps"):
            log = LOGS / f"{name}.csv"
            code, answer = compare(log)
            self.assertEqual(code, 2)
            self.assertRegex(answer, f"^These times cannot tell .*{clue}")
            self.refuses(clue, log)
        self.refuses("The suspect is rank 3,", LOGS / "late-timer.csv", "--only-ranks", "1-3")
        self.assertEqual(compare(LOGS / "late-timer.csv", "--times-are-compute")[0], 0)

    def test_a_slow_phase_beside_whole_steps_is_named(self):
        def refusal(phase, ranks, slow_ms):
            log = log_of(f"step_ms,{phase}", ranks, 16,
                         lambda r, s: (400 + 7 * (s % 5), 9 + slow_ms(r, s)))
            result = pcollsim("workload", "import", log)
            self.assertEqual(result.returncode, 2)
            return " ".join(result.stderr.split())
        for phase in "data_ms", "optimizer_ms":
            message = refusal(phase, 4, lambda r, s: 131 * (r == 1))
            self.assertIn(f"{phase} is 140.0 ms on rank 1, and 9.0 ms on the others", message)
            self.assertNotIn("do not show", message)
        self.assertIn("on ranks 0, 1, 2, 3 and 2 more,",
                      refusal("data_ms", 12, lambda r, s: 131 * (r < 6)))
        for slow_ms in lambda r, s: 8 * (r == 1), lambda r, s: 380 * (r == 1 and s in (0, 7)):
            self.assertIn("do not show which rank is slow", refusal("data_ms", 4, slow_ms))
        self.assertRegex(compare(LOGS / "loader-only.csv")[1], "data_ms is [0-9.]+ ms on rank 3,")

    def test_traces_of_scenarios(self):
        def describe(name, code):
            result = pcollsim("workload", f"{{distribution: trace, file: {LOGS / name}}}")
            self.assertEqual(result.returncode, code, result.stderr)
            return result.stderr
        self.assertRegex(describe("two-timers.csv", 2), UNTIMED + ".*pcollsim workload import")
        for name in "late-timer.csv", "loader-only.csv":
            self.assertIn("include the wait for the slowest rank", describe(name, 2))
        self.assertNotIn("warning", describe("healthy.csv", 0) + describe("ar.csv", 0))

    def test_column_option_is_obeyed(self):
        log = LOGS / "two-timers.csv"
        rows = [line.split(",") for line in log.read_text().splitlines()[1:]]
        computing = {(int(r[0]), int(r[1])): float(r[2]) / 1000 for r in rows}
        self.gives(computing, log, "--column", "compute_ms", says="warning: .* hide a straggler")
        self.gives(computing, log, "--times-are-compute")
        self.gives(RIGHT, LOGS / "ar.csv", "--column", "iteration_ms - ar_ms")
        faulty = write("faulty.csv", log.read_text().replace(",199.3", ",-1"))
        self.gives(computing, faulty, "--column", "compute_ms")

    def test_a_sum_starts_with_a_name(self):
        log = log_of("step_ms,wait_ms,-x_ms", 2, 9, lambda r, s: (400, 90 * r + s, 310))
        for value in "-wait_ms", "- wait_ms", "-wait_ms+step_ms", "step_ms+-wait_ms", "+step_ms":
            self.refuses("--column has no name before [-+]", log, f"--column={value}")
        self.says("column -x_ms\n", log, "--column=-x_ms", "--times-are-compute")

    def test_no_disproved_column_is_suggested(self):
        rows = [line.split(",") for line in (LOGS / "ar.csv").read_text().splitlines()[1:]]

        def offers(header, row):
            log = log_of(header, 4, 30, lambda rank, step: row(*rows[4 * step + rank][2:]))
            return re.findall("--column '(.*?)'",
                              " ".join(pcollsim("workload", "import", log).stderr.split()))
        self.assertEqual(offers("step_ms,ar_ms", lambda f, b, whole, wait: (whole, wait)),
                         ["step_ms - ar_ms"])
        self.assertEqual(offers("step_ms,iter_ms",
                                lambda f, b, whole, wait: (float(whole) - float(wait), whole))[0],
                         "step_ms")


class HealthyJobs(ImportCase):
    def test_subtracted_waiting_is_not_refused(self):
        for options in [], ["--column", "step_ms - allreduce_ms"]:
            code, answer = compare(LOGS / "healthy.csv", *options)
            self.assertEqual(code, 0)
            self.assertRegex(answer, "^Keep waiting for all")
            self.assertNotIn("transfer", answer)

    def test_timer_of_the_transfer_leaves_whole_steps(self):
        rng = random.Random(1)
        steps = [rng.gauss(500, 10) for _ in range(30)]
        self.assertEqual(compare(log_of("step_ms,comm_ms", 4, 30, lambda rank, step: (
            rng.gauss(steps[step], 0.3), rng.gauss(20, 1))))[0], 2)

    def test_even_own_times(self):
        rng = random.Random(1)
        for ranks, sigma in (2, 0.01), (8, 0.01), (32, 0.005):
            log = log_of("seconds", ranks, 100, lambda *_: [rng.lognormvariate(0, sigma)])
            self.assertRegex(compare(log)[1], "^Keep waiting for all")

    def test_work_after_the_allreduce_is_not_untimed(self):
        rng, truth, rows, after = random.Random(1), {}, {}, [0] * 64
        for step in range(40):
            passes = [rng.gauss(300, 6) for _ in after]
            arrivals = [ms + late for ms, late in zip(passes, after)]
            after = [40 * rng.lognormvariate(0, 0.4) for _ in after]
            for rank, ms in enumerate(passes):
                blocked = max(arrivals) + 20 - arrivals[rank]
                rows[rank, step] = ms / 3, 2 * ms / 3, after[rank], blocked
                truth[rank, step] = (ms + after[rank]) / 1000
        self.gives(truth, log_of("fwd_ms,bwd_ms,optimizer_ms,allreduce_ms", 64, 40,
                                 lambda *key: rows[key]))


class MeasuringLoops(ImportCase):
    def run_loop(self, source):
        """Run a loop whose backward pass takes 1 s and whose barrier takes 100 s."""
        clock = types.SimpleNamespace(now=0)

        def taking(seconds):
            return mock.Mock(side_effect=lambda: setattr(clock, "now", clock.now + seconds))
        names = {name: mock.MagicMock() for name in "model loss_fn optimizer torch dist".split()}
        names["loss_fn"].return_value.backward = taking(1)
        names["dist"].barrier = taking(100)
        names["model"].no_sync = contextlib.nullcontext
        names.update(rank=0, loader=[(mock.Mock(), mock.Mock())] * 30, time=types.SimpleNamespace(
            time=lambda: clock.now, perf_counter=lambda: clock.now))
        exec(source, names)
        names["log"].close()
        self.assertEqual(names["dist"].barrier.call_count, 30)
        lines = pathlib.Path("times0.csv").read_text().splitlines()[1:]
        self.assertEqual({line.split(",")[2] for line in lines}, {"1"})

    def test_each_step_ends_with_an_untimed_barrier(self):
        self.run_loop(re.search("(?s)```python\n(with open.*?)```", MANUAL.read_text())[1])
        refusal = pcollsim("compare", LOGS / "late-timer.csv").stdout
        self.run_loop(textwrap.dedent(refusal.split("\n\n")[1]))

    def test_ranks_in_step_share_a_stall(self):
        """Shared storage stalls for 5 s in every minute."""
        rng = random.Random(1)
        speeds = [rng.gauss(1, 0.01) for _ in range(32)]
        log = log_of("compute_s", 32, 200, lambda rank, step: [
            speeds[rank] * rng.lognormvariate(0, 0.02) + 5 * (step % 53 == 52)])
        self.assertRegex(pcollsim("compare", log, "--seeds", 1).stdout, "^Keep waiting for all")


if __name__ == "__main__":
    unittest.main()
