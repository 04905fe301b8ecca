"""Random jobs whose logs lack a timer, and healthy jobs that resemble them. No log may give wrong
times silently, and at most 1 % may give a warning in place of a clear answer.
PCS_IMPORT_JOBS sets the number of jobs of each kind."""
import os
import random
import re
import statistics
import types
import unittest

from importing import ImportCase, pcollsim, read_trace, write

JOBS = int(os.environ.get("PCS_IMPORT_JOBS", 8 if os.environ.get("PCS_SANITIZER") else 100))
UNCLEAR_SHARE_MAX = 0.01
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
    def setUp(self):
        super().setUp()
        self.imports, self.unclear = 0, []

    def tearDown(self):
        self.assertLessEqual(len(self.unclear), UNCLEAR_SHARE_MAX * self.imports, self.unclear)

    def for_each_job(self, kind, check, **options):
        for seed in range(JOBS):
            job = Job(f"{kind} {seed}", **options)
            with self.subTest(f"{kind} {seed}: {job}"):
                check(job)

    def check_true_times(self, job, result):
        """The mean error is that of the timers, and of loading on the ranks that are not slow."""
        self.assertEqual(result.returncode, 0, result.stderr)
        times = read_trace(result.stdout)
        errors = [abs(1000 * times[r.rank, r.step] - r.own) for r in job.records]
        is_right = (statistics.fmean(errors) < 5 + 2 * job.noise
                    and max(errors) < 10 + 12 * job.noise)
        if not is_right:
            self.assertRegex(" ".join(result.stderr.split()), f"may hide a straggler|{REFUSAL}")
        self.imports += 1
        if not is_right or REFUSAL in result.stderr:
            self.unclear.append(f"{job}: {result.stderr}")

    def test_blocking_times_give_the_true_times(self):
        for timers in [
                dict(compute="compute", allreduce="wait"),
                dict(fwd="fwd", bwd="bwd", comm="wait"),
                dict(fwd="fwd", bwd="bwd + wait", grad_sync="wait"),
                dict(fwd="fwd", bwd="bwd + wait", bwd_inner="bwd", bwd_allreduce="wait"),
                dict(forward="fwd", backward="bwd", iteration="whole", wait="wait"),
                dict(step="whole - data", barrier="wait"),
                dict(step="compute", wait="wait"),
                dict(compute="whole", allreduce="wait"),
                dict(step="whole", allreduce="wait")]:
            self.for_each_job(timers, lambda job, timers=timers: self.check_true_times(
                job, pcollsim("workload", "import", job.write(**timers))))

    def test_blocking_times_with_an_unknown_name(self):
        """Where the values do not show what the column is, the right reading must be offered."""
        def check(job):
            log = job.write(forward="fwd", backward="bwd", iteration="whole", xchg="wait")
            result = pcollsim("workload", "import", log)
            if result.returncode == 2:
                right = f"iteration_{job.unit} - xchg_{job.unit}"
                offers = re.findall("--column '(.*?)'", result.stderr)
                self.assertIn(right, offers, result.stderr)
                self.assertNotIn(f"forward_{job.unit} + backward_{job.unit}", offers)
                result = pcollsim("workload", "import", log, "--column", right)
            self.check_true_times(job, result)
        self.for_each_job("unknown", check)

    def test_incomplete_column_is_obeyed_with_a_warning(self):
        def check(job):
            log = job.write(compute="compute", allreduce="wait")
            result = pcollsim("workload", "import", log, "--column", "compute")
            self.assertRegex(result.stderr, f"(?s)warning: .* that {job.names()} arrives? about")
            self.assertLess(max(read_trace(result.stdout).values()), 0.38)
            log = job.write(compute="compute", data="data")
            result = pcollsim("workload", "import", log, "--column", "compute")
            self.assertRegex(result.stderr, f"(?s)warning: .* that {job.names()} loads? for about")
        self.for_each_job("column", check)

    def test_late_timer_names_the_suspect(self):
        def check(job):
            result = pcollsim("workload", "import", job.write(time="whole - data"))
            self.assertRegex(" ".join(result.stderr.split()),
                             f"suspects? (is|are) {job.names()}, .*{REFUSAL}")
        self.for_each_job("late", check, ranks_min=3)

    def test_loading_beside_whole_steps_names_the_straggler(self):
        def check(job):
            result = pcollsim("workload", "import", job.write(step="whole", data="data"))
            self.assertRegex(" ".join(result.stderr.split()),
                             f"that {job.names()} loads? for about [12].0 ms .*{REFUSAL}")
        self.for_each_job("loader", check)

    def test_healthy_jobs_are_answered(self):
        for timers in [dict(step="whole", allreduce="wait"), dict(compute="own", wait="wait"),
                       dict(time="own")]:
            self.for_each_job(timers, lambda job, timers=timers: self.check_true_times(
                job, pcollsim("workload", "import", job.write(**timers))), patterns=["none"])

    def test_faster_and_slower_ranks_are_no_late_timer(self):
        def check(job):
            rng = job.rng
            chosen = rng.sample(range(job.ranks), rng.choice([1, 1, job.ranks // 2]))
            factor, shared = rng.choice([0.5, 0.7, 1.5]), rng.choice([0, 0, 0.03, 0.1])
            levels = [rng.lognormvariate(0, shared) for _ in range(job.steps)]
            first = rng.choice([0, 0, job.steps // 2])
            for r in job.records:
                r.own *= levels[r.step] * (factor if r.rank in chosen and r.step >= first else 1)
            self.check_true_times(job, pcollsim("workload", "import", job.write(time="own")))
        self.for_each_job("faster", check, patterns=["none"])


if __name__ == "__main__":
    unittest.main()
