"""Logs whose names suggest a sum that their times disprove."""
import random
import statistics
import unittest

from importing import DATA, ImportCase, find_offers, pcollsim, read_trace, write

LOGS = DATA / "accounts"


class Accounts(ImportCase):
    def assert_mean(self, expected_ms, *arguments):
        result = pcollsim("workload", "import", *arguments)
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(round(1000 * statistics.fmean(read_trace(result.stdout).values())),
                         expected_ms)

    def offered(self, log):
        result = pcollsim("workload", "import", log)
        self.assertEqual(result.returncode, 2, result.stderr)
        return [offer for offer in find_offers(result.stderr) if offer[0] == "--column"]

    def test_no_time_counts_twice(self):
        for name, mean_ms in [("total-called-update", 309), ("optimizer-inside", 288),
                              ("loading-inside", 408), ("parts-of-communication", 309),
                              ("exposed-and-total", 276), ("overlap", 308), ("both-timers", 309)]:
            with self.subTest(name):
                self.assert_mean(mean_ms, LOGS / f"{name}.csv")

    def test_the_first_offer_is_true(self):
        self.assert_mean(358, LOGS / "compression.csv", *self.offered(LOGS / "compression.csv")[0])
        self.assertEqual(self.offered(LOGS / "label")[0], ["--column", "gpu_ms"])
        self.assertEqual(self.offered(LOGS / "untimed-loader.csv"),
                         [["--column", "step_ms - comm_ms + untimed"]])

    def test_a_log_without_own_times_gets_no_offer(self):
        for name in "backward-incl-allreduce", "transfer":
            self.assertEqual(self.offered(LOGS / f"{name}.csv"), [])

    def test_an_option_leaves_the_logged_step(self):
        answer = pcollsim("compare", LOGS / "parts-of-communication.csv", "--seeds=1",
                          "--rules=solo", "--column=step_ms-comm_ms").stdout
        self.assertRegex(answer, r"all 4 +0 % +419 ms")

    def log(self, header, row):
        draw, lines = random.Random(1), [f"rank,step,{header}"]
        for step in range(100):
            times = [60 * draw.lognormvariate(0, 0.01) + 200 * draw.lognormvariate(0, 0.15)
                     for _ in range(8)]
            lines += [",".join(map(str, [rank, step, *row(own, max(times) + 20, draw)]))
                      for rank, own in enumerate(times)]
        return write("log.csv", "\n".join(lines) + "\n")

    def test_phases_never_exceed_the_step(self):
        log = self.log("data_ms,compute_ms,step_ms", lambda own, step, _: (60, own, step))
        self.assertEqual(self.offered(log), [["--column", "compute_ms"]])

    def test_a_short_unknown_timer_is_named(self):
        log = self.log("compute_ms,comm_ms,quantize_ms",
                       lambda own, step, _: (own, step - own, 5))
        self.says("warning: quantize_ms is left out", log)

    def test_a_long_unknown_timer_is_not_dropped(self):
        log = self.log("compute_ms,ema_ms", lambda own, step, _: (own, 30))
        self.refuses("ema_ms may be work", log)

    def test_communication_beside_the_work_is_not_subtracted(self):
        # The second timer has only the hidden part, or the wait as well.
        for waits, other in enumerate(["step_ms - comm_wait_ms - nccl_ms", "step_ms - nccl_ms"]):
            def row(own, step, draw):
                return step, step - own, waits * (step - own) + draw.gauss(90, 5)
            self.assertEqual(self.offered(self.log("step_ms,comm_wait_ms,nccl_ms", row))[:2],
                             [["--column", "step_ms - comm_wait_ms"],
                              ["--column", other]])
            self.says("column step_ms - comm_exposed_ms\n",
                      self.log("step_ms,comm_exposed_ms,nccl_ms", row))

    def test_a_pause_of_all_ranks_leaves_their_own_times(self):
        pauses = (20000 * (row // 8 % 10 == 9) for row in range(800))
        log = self.log("step_ms,comm_ms",
                       lambda own, step, draw: (step + next(pauses) * draw.gauss(1, 0.02),
                                                step - own))
        self.says("column step_ms - comm_ms\n", log)

    def test_own_times_above_the_step_give_no_gain(self):
        log = self.log("compute_ms,cpu_ms,step_ms", lambda own, step, _: (own, 200, step))
        result = pcollsim("compare", log, "--column=compute_ms+cpu_ms")
        self.assertEqual(result.returncode, 2, result.stdout)
        self.assertRegex(result.stdout + result.stderr,
                         r"real step took 0\.3\d+ s, but a simulated one\s+takes 0\.5")


if __name__ == "__main__":
    unittest.main()
