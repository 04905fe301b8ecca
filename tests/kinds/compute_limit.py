"""An automatic compute limit is the best one from step 0 on, and sweeps give all kinds its parts.

A rank that reaches the limit computes for just that long, so the rows of a run show the limit.
"""
import json
import math
import os
import shutil
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, SOURCE, Case, constant, lognormal, read

MACHINES = ["built-in"] + ["smpi"] * bool(os.environ["PCS_SMPIRUN"])
KIND, PARTS = "collective.kind", "workload.compute_parts"
KINDS = {KIND: ["sync", "drop-compute"]}
STORED = SOURCE / "tests/kinds/compute_limit/release-2.0.0"
SLOW_LINKS = {"model": "flat", "links": "10gbe"}


def job(compute, size=64, **keys):
    return {"ranks": 8, "steps": 52, "warmup": 0, "workload": {"compute": compute},
            "collective": {"kind": "drop-compute", "bytes": size}, **keys}


def erlang(k, x):
    """Returns the chance that the sum of k exponential times with mean 1 is at most x."""
    return 1 - math.exp(-x) * sum(x ** i / math.factorial(i) for i in range(k))


def exponential_goodput(ranks, overhead, limit, parts=12):
    """Returns the share of the work that is done per time. A step's mean work is the unit."""
    done = sum(erlang(k, parts * limit) for k in range(1, parts + 1)) / parts
    slices = 400
    longest = sum(1 - erlang(parts, parts * limit * (i + 0.5) / slices) ** ranks
                  for i in range(slices)) * limit / slices
    return done / (longest + overhead)


class Limited(Case):
    def run_job(self, scenario, *options):
        """Returns the summary, and the compute times by rank and step, up to the last bucket."""
        self.pcollsim("run", self.write("job.yaml", scenario), "-o", "run", "--force", *options)
        rows = sorted(read("run/steps.csv"), key=lambda row: float(row["compute_s"]))
        return read("run/summary.csv")[0], {
            (int(row["rank"]), int(row["step"])): float(row["compute_s"]) for row in rows}

    def limit(self, scenario, *options):
        return max(self.run_job(scenario, *options)[1].values())


class Search(Limited):
    def test_the_speedup_is_that_of_the_closed_form(self):
        """The tolerance is about 5 standard errors of the mean of the 12 seeds."""
        for overhead in 0, 1:
            scenario = job({"distribution": "exponential", "mean": "50ms"}, ranks=24,
                           costs={"round": f"{50 * overhead}ms"})
            best = max(exponential_goodput(24, overhead, i / 50) for i in range(25, 100))
            self.sweep(scenario, KINDS, repeat=12, name=f"sweep{overhead}")
            self.assert_near(self.value("speedup_goodput", "drop-compute", f"sweep{overhead}"),
                             best / exponential_goodput(24, overhead, 5), 0.02)

    def test_it_knows_what_a_round_takes_on_each_machine(self):
        """A host takes 3 T in place of T. The limit T drops 8 of 96 parts and saves 2 T, which
        pays if 88 (3 T + o) > 96 (T + o), and thus if a round takes o < 21 T."""
        slow = {"slow_hosts": 1, "slow_factor": 3}
        cases = [({**SLOW_LINKS, **slow}, [f"--machine={one}"]) for one in MACHINES]
        cases += [(cases[0][0], ["--set=collective.buckets=3", "--set=collective.overlap=true"])]
        if "smpi" in MACHINES:
            self.run_job(job("1ms", platform=SLOW_LINKS), "--machine=smpi")
            shutil.copytree("run", "own")
            cases += [({"file": "own/platform.xml", "hostfile": "own/hosts.txt", **slow}, []),
                      (cases[0][0], [f"--set={KIND}=mpi", f"--set={PARTS}=12",
                                     "--set=workload.compute_limit=auto"])]
        for platform, options in cases:
            idle = self.run_job(job("0s", "8MB", platform=platform), *options)[0]
            round_s = 1 / float(idle["throughput_job"])
            for ratio, dropped, limit in (19, 8 / 96, 1), (23, 0, 3):
                work_s = round_s / ratio
                summary, times = self.run_job(job(f"{work_s}s", "8MB", platform=platform), *options)
                self.assertAlmostEqual(float(summary["compute_dropped"]), dropped, msg=options)
                self.assert_near(max(times[rank, 0] for rank in range(8)), limit * work_s, 1e-6)

    def test_it_knows_that_a_delay_is_not_cut_short(self):
        """A rank is delayed by D. Dropping its work of 1 s pays if 7 (D + 1) > 8 D."""
        for delay_s, dropped in (6, 1 / 8), (8, 0):
            delay = {"distribution": "slow-rank", "rank": 3, "value": f"{delay_s}s"}
            summary = self.run_job(job("1s", workload={"compute": "1s", "delay": delay}))[0]
            self.assertAlmostEqual(float(summary["compute_dropped"]), dropped)

    def test_the_run_is_that_with_the_limit_stated(self):
        """It has the draws of sync, and no trace of the rehearsal."""
        scenario = job(lognormal("20ms", 0.7), "1MB", seed=5)
        whole = self.run_job(scenario, f"--set={KIND}=sync", f"--set={PARTS}=12")[1]
        limit = self.limit(scenario)
        self.assertLess(limit, sorted(whole.values())[-len(whole) // 10])
        stated = self.run_job(scenario, f"--set=workload.compute_limit={limit}s")[0]
        for machine in MACHINES:
            summary, times = self.run_job(scenario, f"--machine={machine}")
            for place, time_s in whole.items():
                self.assert_near(times[place], min(time_s, limit), 1e-6)
            for column in "sim_time_s", "counted_share", "messages":
                self.assert_near(summary[column], float(stated[column]), 1e-6)

    def test_a_short_run_has_the_limit_of_a_long_one(self):
        scenario = job(lognormal("20ms", 0.7), "1MB")
        for steps in 1, 8, 20:
            self.assert_near(self.limit({**scenario, "steps": steps}), self.limit(scenario), 1e-9)

    def test_it_does_not_see_the_draws_of_the_run(self):
        """The limit is a time that the search has seen."""
        scenario = job(lognormal("20ms", 1))
        whole = self.run_job(scenario, f"--set={KIND}=sync")[1].values()
        limit = self.limit(scenario, f"--set={PARTS}=1")
        self.assertLess(limit, max(whole))
        self.assertGreater(min(abs(time_s - limit) for time_s in whole), 1e-9)

    def test_a_trace_is_searched_after_the_steps_of_the_run(self):
        rows = [f"{rank},{step},{9 if rank == 0 else 2 if step < 52 else 3}"
                for rank in range(8) for step in range(110)]
        self.write_text("times.csv", "\n".join(["rank,step,seconds", *rows, ""]))
        self.assert_near(self.limit(job({"distribution": "trace", "file": "times.csv"})), 3)

    def test_lasting_speeds_are_those_of_the_run(self):
        compute = {"distribution": "shared", "steps": "all", "of": lognormal("1s", 0.6)}
        for seed in 1, 2, 3:
            scenario = job(compute, seed=seed, steps=51)
            whole = self.run_job(scenario, f"--set={KIND}=sync")[1]
            ends = [whole[rank, 0] * part / 12 for rank in range(8) for part in range(1, 13)]
            best = max(sum(end <= limit for end in ends) / limit
                       for limit in ends if limit >= min(whole.values()) * (1 - 1e-9))
            summary = self.run_job(scenario)[0]
            self.assert_near(96 * float(summary["counted_share"])
                             * float(summary["throughput_job"]), best, 0.003)

    def test_the_time_limit_ends_it(self):
        """The whole search would take many minutes."""
        self.write("job.yaml", job(lognormal("1s", 1), ranks=4096))
        done = subprocess.run([PCOLLSIM, "sweep", "job.yaml", f"--vary={PARTS}=65536", "-o", "out",
                               "--time-limit=0.2s"], capture_output=True, timeout=100)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("time", read("out/failed.csv")[0]["reason"])

    def test_a_result_that_searched_in_its_own_steps_keeps_its_figures(self):
        folder = STORED / "result"
        dropped = float(read(folder / "summary.csv")[0]["compute_dropped"])
        self.assertGreater(dropped, 0.1)
        for warmup, share in (1, 6 / 55), (0, 6 / 56), (40, 6 / 16), (50, 1):
            self.assertAlmostEqual(self.value("counted_share", "drop-compute", folder,
                                              f"--warmup={warmup}"), 1 - share * dropped)


class SharedParts(Limited):
    def parts(self, compute=lognormal("10ms", 0.5), options=(), **keys):
        """Returns the parts of each run of a sweep, in which 0 stands for none."""
        shutil.rmtree("sweep", ignore_errors=True)
        file = self.write_text("sweep.yaml", json.dumps({"scenario": job(compute), **keys}))
        self.pcollsim("sweep", file, "-o", "sweep", "--keep-runs", *options)
        texts = [Path("sweep/runs", row["run_id"], "scenario.yaml").read_text()
                 for row in read("sweep/results.csv")]
        return [int((text.partition("compute_parts:")[2] or "0").split()[0]) for text in texts]

    def test_all_kinds_get_them(self):
        kinds = ["sync", "solo", "parameter-server", "drop-compute"]
        self.assertEqual(self.parts(vary={KIND: kinds}), [12] * 4)
        self.assertEqual(self.parts(vary={"collective": [{"kind": one, "bytes": 64}
                                                         for one in KINDS[KIND]]}), [12, 12])

    def test_a_stated_value_decides(self):
        self.assertEqual(self.parts(vary=KINDS, options=[f"--set={PARTS}=1"]), [1, 1])
        self.assertEqual(self.parts(vary=KINDS, set={PARTS: 5}), [5, 5])
        self.assertEqual(self.parts(vary={**KINDS, PARTS: [4, None]}), [4, 12, 4, 12])
        self.assertEqual(self.parts(zip={**KINDS, PARTS: [2, 3]}), [2, 3])
        self.assertEqual(self.parts(zip={**KINDS, PARTS: [None, 3]}), [3, 3])

    def test_a_sweep_that_was_stored_without_them_finds_its_runs(self):
        shutil.copytree(STORED / "sweep", "sweep")
        Path("sweep/results.csv").unlink()
        self.pcollsim("sweep", "sweep", "--collect")
        self.assertEqual(read("sweep/results.csv"), read(STORED / "sweep/results.csv"))

    def test_no_kind_gets_them_without_need(self):
        self.assertEqual(self.parts(vary={KIND: ["sync", "solo"]}), [0, 0])
        self.assertEqual(self.parts(constant("1ms"), vary=KINDS), [0, 12])


if __name__ == "__main__":
    unittest.main()
