"""Makes recordings and logs whose true network is known, and reads answers."""
import random
import subprocess
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "helpers"))
import commands  # noqa: E402

BUCKETS = 4


def draw_times(ranks, steps, median, sigma, stall_s=0, stall_share=0, seed=1):
    """Returns the usual time and the stall of each step and rank."""
    draws = random.Random(seed)
    return [[(median * draws.lognormvariate(0, sigma), stall_s * (draws.random() < stall_share))
             for _ in range(ranks)] for _ in range(steps)]


def write_log(name, times):
    Path(name).write_text("rank,step,seconds\n" + "".join(
        f"{rank},{step},{usual + stall}\n" for step, row in enumerate(times)
        for rank, (usual, stall) in enumerate(row)))
    return name


def write_recording(name, times, size, rate, inside=False, fixed_s=0, run=123456789, **manifest):
    """Plain DDP, whose buckets go around a ring in turn once their last rank has them."""
    ranks, directory = len(times[0]), Path(name)
    keys = {"format": 1, "rule": "ddp", "ranks": ranks, "gradient_bytes": size, "warmup_steps": 3,
            "hosts": ranks, "device": "cpu", "backend": "gloo", "backward_share": 0.5, "run": run,
            **manifest}
    directory.mkdir(parents=True)
    (directory / "recording.yaml").write_text("".join(f"{k}: {v}\n" for k, v in keys.items()))
    (directory / "buckets.csv").write_text("name,elements,ready\n" + "".join(
        f"bucket{i},{size // 4 // BUCKETS},{i / (BUCKETS - 1)}\n"
        for i in reversed(range(BUCKETS))))
    files = ["rank,step,compute_s,wait_s,round,taken_round,first_bucket_s,run\n"] * ranks
    for step, row in enumerate(times, 3):
        spans = [(usual / 2 + (0 if inside else stall), usual + stall) for usual, stall in row]
        end = 0
        for i in range(BUCKETS):
            ready = max(first + (last - first) * i / (BUCKETS - 1) for first, last in spans)
            end = max(end, ready) + 2 * (ranks - 1) / ranks * size / BUCKETS / rate
        for rank, (first, last) in enumerate(spans):
            files[rank] += (f"{rank},{step},{last:.6f},{end + fixed_s - last:.6f},{step},{step},"
                            f"{first:.6f},{run}\n")
    for rank, text in enumerate(files):
        (directory / f"rank-{rank}.csv").write_text(text)
    return name


class Case(commands.Case):
    def compare(self, *arguments):
        """Sets the answer's lines, its text without line breaks, its rows and its advised row."""
        self.lines = self.pcollsim("compare", *map(str, arguments)).splitlines()
        self.text = " ".join(" ".join(self.lines).split())
        self.rows = {row["rule"]: row for row in commands.read("compare.csv")}
        self.advised = next((name for name, row in self.rows.items() if row["role"] == "advised"),
                            None)

    def decline(self, *arguments):
        """Returns the text of an answer without gains."""
        Path("compare.csv").unlink(missing_ok=True)
        Path("compare.html").unlink(missing_ok=True)
        done = subprocess.run([commands.PCOLLSIM, "compare", *map(str, arguments)], text=True,
                              capture_output=True)
        self.assertEqual(done.returncode, 2, done.stdout + done.stderr)
        self.assertRegex(done.stdout, "^These times cannot tell what not waiting", done.stderr)
        self.assertEqual([*Path().glob("compare.*"), *Path().glob("schedules")], [])
        return commands.one_line(done.stdout)

    def assert_refused(self, pattern, *operands):
        self.assertRegex(self.refused("compare", *operands), pattern)

    def figure(self, rule, column="more_steps"):
        return float(self.rows[rule][column])
