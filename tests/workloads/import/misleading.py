"""Logs whose names or rows suggest a wrong reading, and similar logs in which they do not.
PCS_IMPORT_JOBS sets the number of random jobs of each kind."""
import functools
import os
import random
import re
import unittest

from commands import costly
from evidence import compare
from importing import (DATA, ImportCase, find_offers, make_job, own_times, pcollsim, read_trace,
                       write)

LOGS = DATA / "misleading"
JOBS = int(os.environ.get("PCS_IMPORT_JOBS", 6))


class Files(ImportCase):
    def test_times_and_answers(self):
        for name, answer, *options in [
                ("percent.log", "Fix rank 3: 53 %"), ("count.log", "Fix rank 3: 46 %"),
                ("load.log", "Fix rank 3: 46 %", "--column", "compute"),
                ("wait.csv", "Fix rank 3: 53 %"), ("gpu-sync.csv", "Fix rank 3: 46 %"),
                ("prefetched.csv", "Keep waiting for all"),
                ("every-4th.csv", "It always takes 1.4 times as long"),
                ("untimed.csv", "Fix rank 3: 6 %"),
                ("even.log", "Keep waiting for all", "--column", "iteration_time-ar")]:
            with self.subTest(name):
                right = read_trace((LOGS / name).with_suffix(".right.csv").read_text())
                self.check_times(pcollsim("workload", "import", LOGS / name, *options), right, 3e-4)
                self.assertIn(answer, compare(LOGS / name, *options)[1])

    def test_a_load_average_is_refused(self):
        self.refuses("load has no unit.*--column", LOGS / "load.log")

    def test_a_lone_wait_for_data_is_refused(self):
        right = read_trace((LOGS / "wait.right.csv").read_text())
        log = write("wait.csv", re.sub(r",[^,]*\n", "\n", (LOGS / "wait.csv").read_text()))
        self.offers(right, "wait_s may be work", log, tolerance=3e-4)
        self.assertEqual(compare(log)[0], 2)
        self.assertIn("Fix rank 3: 53 %", compare(log, "--column", "wait_s + compute_s")[1])

    def test_an_uneven_first_step_hides_no_background_work(self):
        text = (LOGS / "prefetched.csv").read_text().replace("0.0385,0.3360", "2.0385,2.3360", 1)
        self.says("not used: load_s", write("log.csv", text))


class Numbers(ImportCase):
    job = make_job()

    def log(self, form):
        return write("job.log", "".join(f"rank {r.rank} step {r.step} " + form.format(
            own=r.own / 1000, compute=r.compute / 1000, data=r.data / 1000, n=r.opt, x=r.loss)
            + "\n" for r in self.job))

    def test_other_units_are_no_times(self):
        for form in ["compute {own}s data {x} %", "compute={own} data={x}%",
                     "loader: {n} clips queued, compute: {own} s", "compute {own} | data {n} rows",
                     "compute {own}s (io {x} Mbit)", "step_time {own}s | comm {x}%",
                     "compute\u00a0{own}\u00a0s data {x}\u00a0%"]:
            self.gives(own_times(self.job), self.log(form))

    def test_bare_times_stay_times(self):
        for form in ["compute {compute} data {data} done", "compute {compute}s data_time {data} ok",
                     "data {data}s compute {compute} ok",
                     "compute {compute}s data {data} total {own}s",
                     "compute={compute}s data={data}"]:
            self.gives(own_times(self.job), self.log(form))

    def test_large_bare_numbers_are_refused(self):
        for form in "compute {own}s data {n}", "compute {own}s data {n} samples loss {x}":
            self.refuses("data has no unit.*--column", self.log(form))


def draw_log(seed, timers, period=1, has_barrier=False, slow=None):
    """Write a log whose columns are sums of a job's phases. Return it and the true own times."""
    rng = random.Random(seed)
    ranks, steps = rng.choice([2, 3, 4, 8, 16]), rng.choice([40, 80])
    slow = slow or rng.choice([[], ["data"], ["gpu"], ["data", "gpu"]])
    culprits, changes = {phase: rng.randrange(ranks) for phase in slow}, rng.random() < 0.3
    lines, truth, clocks = [",".join(["rank", "step", *timers])], {}, [0] * ranks
    sums = [compile(each, "timer", "eval") for each in timers.values()]
    for step in range(steps):
        rows = [{"data": rng.uniform(0.003, 0.02), "launch": rng.gauss(0.012, 0.0003),
                 "gpu": rng.gauss(0.3, 0.008), "background": rng.uniform(0.05, 0.25),
                 "transfer": 0.025} for _ in range(ranks)]
        for phase, rank in culprits.items():
            rows[rng.randrange(ranks) if changes else rank][phase] += rng.uniform(0.12, 0.18)
        for rank, row in enumerate(rows):
            row["barrier"] = has_barrier * (max(each["data"] for each in rows) - row["data"])
            truth[rank, step] = row["own"] = row["data"] + row["launch"] + row["gpu"]
            clocks[rank] += row["own"] + row["barrier"]
        end = max(clocks) + 0.025
        for rank, row in enumerate(rows):
            row["blocked"] = end - clocks[rank] if (step + 1) % period == 0 else 0
            clocks[rank] += row["blocked"]
            row["whole"] = row["own"] + row["barrier"] + row["blocked"]
            cells = [f"{abs(eval(each, {}, row) + rng.gauss(0, 1e-4)):.4f}" for each in sums]
            lines.append(",".join([str(rank), str(step), *cells]))
    return write("log.csv", "\n".join(lines) + "\n"), truth


@costly
class RandomJobs(ImportCase):
    def check(self, may_refuse=False, period=1, has_barrier=False, slow=None, **timers):
        """A refusal must offer the right reading."""
        for seed in range(JOBS):
            with self.subTest(f"{timers}, period {period}", seed=seed):
                log, truth = draw_log(f"{timers} {seed}", timers, period, has_barrier, slow)
                result = pcollsim("workload", "import", log)
                self.assertNotIn("warning", result.stderr)
                for offer in find_offers(result.stderr) if may_refuse else []:
                    result = pcollsim("workload", "import", log, *offer)
                    times = read_trace(result.stdout)
                    if times and max(abs(times[key] - truth[key]) for key in truth) <= 0.002:
                        break
                self.check_times(result, truth, 0.002)

    def test_waits_for_own_work(self):
        """The wait holds the straggler. A small one can stay unnoticed, as the manual says."""
        check = functools.partial(self.check, may_refuse=True, slow=["data"])
        check(stall_s="data", compute_s="launch + gpu", comm_s="blocked")
        check(slow=["gpu"], nccl_s="blocked", data_s="data", compute_s="launch", sync_s="gpu")
        check(wait_s="data", compute_s="launch", sync_s="gpu", grad_sync_s="blocked")
        check(idle_s="data", allreduce_s="blocked", step_s="whole")
        check(wait_s="data", compute_s="launch + gpu", barrier_s="blocked - transfer",
              allreduce_s="transfer", step_s="whole")
        check(wait_s="data", compute_s="launch + gpu", sync_s="blocked")
        check(wait_s="data", compute_s="launch + gpu", sync_s="blocked - transfer",
              allreduce_s="transfer")

    def test_a_wait_beside_the_transfer_is_subtracted_first(self):
        for seed in range(JOBS):
            timers = {"step_s": "whole", "wait_s": "blocked - transfer", "allreduce_s": "transfer"}
            log, truth = draw_log(seed, timers, slow=["gpu"])
            offers = find_offers(pcollsim("workload", "import", log).stderr)
            self.gives(truth, log, *(offers[0] if offers else []), tolerance=0.002)

    def test_no_part_of_a_step_is_stated_to_be_all_of_it(self):
        for timers in ({"t_sync": "blocked"}, {"allreduce_s": "blocked"}, {"wait_s": "blocked"},
                       {"data_s": "data"}, {"fwd_s": "gpu / 3"},
                       {"data_s": "data", "optimizer_s": "launch"}):
            log, _ = draw_log(1, {**timers, "t_model": "gpu"})
            self.refuses("name a rank's own time", log, "--times-are-compute")

    def test_lone_waits(self):
        check = functools.partial(self.check, may_refuse=True, slow=["data"])
        check(wait_s="data", compute_s="launch + gpu")
        check(stall_s="data", fwd_s="launch", bwd_s="gpu")
        check(wait_s="data", compute_s="launch + gpu", step_s="whole")
        check(wait_s="blocked", compute_s="own")
        check(wait_s="blocked", step_s="whole")
        check(wait_s="blocked", compute_s="own", period=4)
        check(wait_s="blocked", compute_s="launch + gpu", step_s="whole")

    def test_each_unclear_name_needs_its_own_evidence(self):
        """A rate or a setting is equal on all ranks, so it leaves an even sum even."""
        for stranger in "30 / whole", "0.5":
            check = functools.partial(self.check, may_refuse=True, token_s=stranger)
            check(call_s="own", comm_s="blocked")
            check(slow=["data"], compute_s="launch + gpu", decode_s="data", comm_s="blocked")
            check(call_s="own", comm_s="blocked", step_s="whole")
        for slow in ["gpu"], ["data", "gpu"]:
            timers = {"decode_s": "data", "call_s": "launch + gpu", "comm_s": "blocked"}
            log, truth = draw_log(0, timers, slow=slow)
            self.check_times(pcollsim("workload", "import", log), truth, 0.002)

    def test_the_collective_shows_whether_an_unclear_timer_includes_the_loading(self):
        check = functools.partial(self.check, may_refuse=True, slow=["gpu"], comm_s="blocked")
        check(data_s="data", call_s="launch + gpu")
        check(data_s="data + 0.1", call_s="launch + gpu - 0.1")
        check(data_s="data", call_s="own")
        check(data_s="0.1", call_s="own - 0.1")
        check(data_s="0.1", call_s="own")
        check(fwd_s="gpu / 3", data_s="data", call_s="launch + 2 * gpu / 3")
        check(fwd_s="gpu / 3", call_s="own")

    def test_barriers_stay_waiting(self):
        self.check(True, compute_s="launch + gpu", tokenize_s="data", wait_s="blocked")
        self.check(True, compute_s="own", allreduce_s="background / 5",
                   wait_s="blocked + 0.03 - background / 5")
        for name in "barrier_s", "wait_s":
            check = functools.partial(self.check, may_refuse=name == "wait_s")
            check(compute_s="own", **{name: "blocked - transfer"}, allreduce_s="transfer")
            check(has_barrier=True, data_s="data", **{name: "barrier"}, compute_s="launch + gpu",
                  allreduce_s="blocked")
            self.check(True, has_barrier=True, compute_s="own", **{name: "barrier"},
                       sync_s="blocked")

    def test_background_work(self):
        self.check(load_s="background", compute_s="own", comm_s="blocked")
        self.check(data_s="data", augment_s="background", compute_s="launch + gpu",
                   comm_s="blocked", step_s="whole")
        self.check(slow=["data"], data_s="data", compute_s="launch + gpu", comm_s="transfer")

    def test_rows_without_a_collective(self):
        for period in 2, 3, 8:
            self.check(period=period, compute_s="own", comm_s="blocked")
            self.check(period=period, step_s="whole", comm_s="blocked")
            self.check(period=period, data_s="data", fwd_s="launch", bwd_s="gpu + blocked",
                       allreduce_s="blocked")

    def test_untimed_work_between_collectives_is_not_hidden(self):
        log, _ = draw_log(1, {"compute_s": "launch + gpu", "comm_s": "blocked"}, 4, slow=["data"])
        self.refuses("a phase may lack a timer", log)

    def test_the_rest_of_the_step_counts(self):
        self.check(compute_s="own - 0.2", comm_s="blocked", step_s="whole")
        self.check(period=4, compute_s="own - 0.2", comm_s="blocked", step_s="whole")
        self.check(data_s="data", compute_s="gpu - 0.2", comm_s="blocked", step_s="whole - data")
        log, _ = draw_log(1, {"compute_s": "own", "comm_s": "transfer", "step_s": "whole + 1"})
        self.assertIn("less than half of the step", pcollsim("compare", log).stderr)

    def test_only_a_subtracted_clock_leaves_whole_steps(self):
        log = write("log.csv", "rank,step,t0_s,t1_s,step_s,xchg\n" + "".join(
            f"{r.rank},{r.step},{(r.clock - r.whole) / 1000},{r.clock / 1000},{r.whole / 1000},"
            f"0.015{r.rank}\n" for r in make_job()))
        self.assertEqual(compare(log, "--column", "t1_s-t0_s")[0], 2)
        self.assertEqual(compare(log, "--column", "step_s-xchg")[0], 0)


if __name__ == "__main__":
    unittest.main()
