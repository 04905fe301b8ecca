"""Random jobs whose logs lack a timer, and healthy jobs that resemble them. No log may give wrong
times, and a refusal must offer the option that gives the true ones.
PCS_IMPORT_JOBS sets the number of jobs of each kind."""
import os
import random
import statistics
import types
import unittest

from importing import ImportCase, find_offers, pcollsim, read_trace, write

JOBS = int(os.environ.get("PCS_IMPORT_JOBS", 8 if os.environ.get("PCS_SANITIZER") else 100))
PER_MS = {"s": 0.001, "ms": 1, "us": 1000}
REFUSAL = "give --times-are-compute"


class Job:
    """A synchronous job, in milliseconds. Its stragglers are slow in loading their data."""

    def __init__(self, seed, ranks_min=2, patterns=("one", "several", "part", "changing")):
        rng = self.rng = random.Random(seed)
        self.ranks = rng.choice([n for n in (2, 3, 4, 4, 5, 8, 8, 16, 32, 200) if n >= ranks_min])
        self.steps = 30 if self.ranks > 32 else rng.choice([30, 60, 100])
        self.pattern = rng.choice(patterns)
        count = rng.randint(1, max(1, min(4, (self.ranks - 1) // 2)))
        self.slow = sorted(rng.sample(range(self.ranks), count if self.pattern == "several" else 1))
        self.noise, self.sigma = rng.choice([0.2, 0.2, 1, 2]), rng.choice([0.01, 0.02, 0.04])
        self.network_noise, self.unit = rng.choice([0.2, 0.2, 3]), rng.choice(list(PER_MS))
        self.resolution = rng.choice([0.01, 0.1, 1])
        self.records = [record for step in range(self.steps) for record in self.draw_step(step)]

    def __str__(self):
        return str({key: value for key, value in vars(self).items()
                    if key not in ("rng", "records")})

    def slow_in(self, step):
        if self.pattern == "changing":
            return [self.rng.randrange(self.ranks)]
        is_slow = self.pattern != "none" and (self.pattern != "part" or step >= 0.6 * self.steps)
        return self.slow if is_slow else []

    def draw_step(self, step):
        rng, slow = self.rng, self.slow_in(step)
        row = [types.SimpleNamespace(
            rank=rank, step=step, data=rng.uniform(2, 5) + (rank in slow) * rng.uniform(130, 230),
            fwd=100 * rng.lognormvariate(0, self.sigma),
            bwd=200 * rng.lognormvariate(0, self.sigma)) for rank in range(self.ranks)]
        for r in row:
            r.compute = r.fwd + r.bwd
            r.own = r.data + r.compute
        whole = max(r.own for r in row) + 20 + abs(rng.gauss(0, self.network_noise))
        for r in row:
            r.whole, r.wait = whole, whole - r.own
        return row

    def write(self, **timers):
        """Write a log with a column for each timer, which is a sum such as "bwd + wait"."""
        def cell(record, timer):
            ms = eval(timer, {}, vars(record)) + self.rng.gauss(0, self.noise)
            rounded = max(round(ms / self.resolution), 1) * self.resolution
            return f"{rounded * PER_MS[self.unit]:.5f}"

        compiled = [compile(timer, "timer", "eval") for timer in timers.values()]
        lines = [",".join(["rank,step"] + [f"{name}_{self.unit}" for name in timers])]
        lines += [",".join([f"{r.rank},{r.step}"] + [cell(r, timer) for timer in compiled])
                  for r in self.records]
        return write("log.csv", "\n".join(lines) + "\n")

    def names(self):
        """The stragglers as a message names them."""
        if self.pattern == "changing":
            return "a changing rank"
        *first, last = map(str, self.slow)
        return f"ranks {', '.join(first)} and {last}" if first else f"rank {last}"


class RandomEvidence(ImportCase):
    def for_each_job(self, kind, check, **options):
        for seed in range(JOBS):
            job = Job(f"{kind} {seed}", **options)
            with self.subTest(f"{kind} {seed}: {job}"):
                check(job)

    def check_true_times(self, job, log):
        """The mean error is that of the timers, and of loading on the ranks that are not slow."""
        result = pcollsim("workload", "import", log)
        self.refusals += result.returncode != 0
        for offer in find_offers(result.stderr) if result.returncode else [[]]:
            times = read_trace(pcollsim("workload", "import", log, *offer).stdout)
            errors = [abs(1000 * times[r.rank, r.step] - r.own) for r in job.records if times]
            if (errors and statistics.fmean(errors) < 5 + 2 * job.noise
                    and max(errors) < 10 + 12 * job.noise):
                return
        self.fail(result.stderr)

    def check_timers(self, timers, refused_share, **options):
        self.refusals = 0
        self.for_each_job(timers, lambda job: self.check_true_times(job, job.write(**timers)),
                          **options)
        self.assertLessEqual(self.refusals, refused_share * JOBS + (JOBS < 100), timers)

    def test_blocking_times_give_the_true_times(self):
        self.check_timers(dict(step="whole", allreduce="wait"), 0.01)
        self.check_timers(dict(compute="whole", allreduce="wait"), 0.01)

    def test_waiting_is_known_by_its_values(self):
        """Two ranks, one of which is slow, do not show which column is the waiting."""
        for name in "wait", "xchg":
            self.check_timers(dict(forward="fwd", backward="bwd", iteration="whole",
                                   **{name: "wait"}), 0.3)

    def test_a_phase_without_a_timer_is_offered(self):
        for timers in [dict(compute="compute", allreduce="wait"),
                       dict(fwd="fwd", bwd="bwd", comm="wait"),
                       dict(fwd="fwd", bwd="bwd + wait", grad_sync="wait"),
                       dict(fwd="fwd", bwd="bwd + wait", bwd_inner="bwd", bwd_allreduce="wait"),
                       dict(step="whole - data", barrier="wait"),
                       dict(step="compute", wait="wait")]:
            self.check_timers(timers, 1)

    def test_incomplete_column_is_obeyed_with_a_warning(self):
        def check(job):
            log = job.write(compute="compute", allreduce="wait")
            result = pcollsim("workload", "import", log, "--column", "compute")
            self.assertRegex(result.stderr, "warning: .* may hide a straggler")
            self.assertLess(max(read_trace(result.stdout).values()), 0.38)
        self.for_each_job("column", check)

    def test_late_timer_names_the_suspect(self):
        def check(job):
            result = pcollsim("workload", "import", job.write(time="whole - data"))
            self.assertRegex(" ".join(result.stderr.split()),
                             f"suspects? (is|are) {job.names()}, .*{REFUSAL}")
        self.for_each_job("late", check, ranks_min=3)

    def test_loading_beside_whole_steps_is_refused(self):
        def check(job):
            self.refuses(REFUSAL, job.write(step="whole", data="data"))
        self.for_each_job("loader", check)

    def test_healthy_jobs_are_answered(self):
        self.check_timers(dict(step="whole", allreduce="wait"), 0.01, patterns=["none"])
        self.check_timers(dict(compute="own", allreduce="wait"), 0.01, patterns=["none"])
        self.check_timers(dict(time="own"), 0.01, patterns=["none"])
        self.check_timers(dict(compute="own", wait="wait"), 1, patterns=["none"])

    def test_faster_and_slower_ranks_are_no_late_timer(self):
        def check(job):
            rng = job.rng
            chosen = rng.sample(range(job.ranks), rng.choice([1, 1, job.ranks // 2]))
            factor, shared = rng.choice([0.5, 0.7, 1.5]), rng.choice([0, 0, 0.03, 0.1])
            levels = [rng.lognormvariate(0, shared) for _ in range(job.steps)]
            first = rng.choice([0, 0, job.steps // 2])
            for r in job.records:
                r.own *= levels[r.step] * (factor if r.rank in chosen and r.step >= first else 1)
            self.check_true_times(job, job.write(compute="own"))
        self.refusals = 0
        self.for_each_job("faster", check, patterns=["none"])
        self.assertLessEqual(self.refusals, 0.01 * JOBS)


if __name__ == "__main__":
    unittest.main()
