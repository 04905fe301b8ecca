"""For any platform and host file, a run, a rerun of its folder and this file's own calculation
agree on which ranks are slow, and on which ranks share a node.

Each seed draws a job, a platform file, a host file and a way to start them.
"""
import csv
import os
import random
import re
import unittest
from pathlib import Path
from types import SimpleNamespace

import commands
from smpirun_case import FOREIGN, Case, edit_latencies

SCALE_WARNING = "must already be"
COMPUTE_S = 0.1  # Delays are far shorter, so `compute_s` shows both the factor and the delay.
DELAY = {"distribution": "exponential", "mean": "1ms"}
FORMS = ["none", "lines", "counts", "dealt", "as the job", "short"]
# The seeds take these in turn: what starts the job, and its platform file.
STARTS = [("smpirun", "edited"), ("smpirun", "foreign"), ("built-in", "generated"),
          ("smpirun", "generated"), ("rounds", "generated"), ("smpirun", "uncommented"),
          ("named", "foreign"), ("smpirun", "renamed"), ("imposed", "foreign"),
          ("named", "edited"), ("smpirun", "edited")]


def seeds(quick, usual):
    return range(quick if "PCS_QUICK" in os.environ else usual * int(os.getenv("PCS_TIMES", 1)))


def draw_hosts(draw, form, pool, ranks, per_node):
    """Returns the text of a host file, and the host of each rank."""
    if form == "none":
        blocks = [(host, per_node) for host in pool]
    elif form in ("short", "dealt"):  # smpirun starts a short file again at the top.
        blocks = [(host, 1) for host in draw.sample(pool, min(len(pool), 3))]
        blocks *= ranks if form == "dealt" else 1
    elif form == "as the job":
        blocks = [(host, per_node) for host in draw.sample(pool, len(pool))]
    else:
        blocks = [(draw.choice(pool), draw.randint(1, 4)) for _ in range(ranks)]
    slots = [host for host, count in blocks for _ in range(count)]
    lines = [f"{host}:{count}" for host, count in blocks] if form == "counts" else slots
    return "\n".join(lines) + "\n", (slots * ranks)[:ranks]


def draw_host_keys(draw, pool, node_gpus, has_scale):
    keys = {}
    if node_gpus > 1 or draw.random() < 0.2:
        keys["ranks_per_node"] = node_gpus
    if draw.random() < 0.7:
        keys["slow_hosts"] = min(draw.choice([0, 1, 1, 1, 2, 3]), len(pool))
    if draw.random() < 0.3:
        keys["slow_host_names"] = [draw.choice(pool).replace("nid", "nid00")]
    if "slow_hosts" in keys or "slow_host_names" in keys:
        keys["slow_factor"] = draw.choice([2, 3])
    if has_scale and draw.random() < 0.35:
        keys["scale"] = draw.choice([1, 4, 16])
    return keys


def draw_case(seed):
    draw = random.Random(seed)
    start, file = STARTS[seed % len(STARTS)]
    ranks, per_node = draw.choice([6, 8, 12]), draw.choice([1, 1, 2, 4])
    gpus = draw.choice([1, 1, 2])
    model, prefix = draw.choice([("flat", "node-"), ("fat-tree", "node-"), ("aries", "nid")])
    pool = [f"{prefix}{number}" for number in range(-(-ranks // per_node))]
    keys = draw_host_keys(draw, pool, per_node * gpus, start != "rounds")
    per_host = draw.random() < 0.5
    job = {"format": 2, "name": "job", "ranks": ranks, "steps": 4, "seed": draw.randint(1, 99),
           "replica_gpus": gpus, "platform": {"model": model, **keys},
           "collective": {"kind": draw.choice(["sync", "sync", "majority"]), "bytes": "1MiB",
                          "schedule": draw.choice(["auto", "auto", "two-level", "mixed-radix"])},
           "workload": {"compute": f"{COMPUTE_S}s", "delay": {
               "distribution": "shared", "ranks": "node", "of": DELAY} if per_host else DELAY}}
    form = draw.choice(FORMS if start == "smpirun" else FORMS[:-1])
    if file == "renamed":
        prefix, pool = "box", [f"box{number}" for number in range(len(pool))]
    text, hosts = draw_hosts(draw, form, pool, ranks, per_node)
    if start in ("built-in", "rounds") and form != "none":
        job["placement"], job["platform"]["placement_file"] = "file", "hosts"
    elif start in ("built-in", "rounds") and "slow_host_names" not in keys:
        job["placement"] = draw.choice(["block", "random", "round-robin-routers"])
    return SimpleNamespace(start=start, file=file, job=job, keys=keys, prefix=prefix, text=text,
                           hosts=hosts, per_host=per_host)


def first_times(folder):
    rows = [row for row in commands.read(f"{folder}/steps.csv") if row["step"] == "0"]
    return [float(row["compute_s"]) for row in sorted(rows, key=lambda row: int(row["rank"]))]


def slow_ranks(folder):
    return [time > 1.5 * COMPUTE_S for time in first_times(folder)]


def partition(values):
    return [values.index(value) for value in values]


class Hosts(Case):
    def for_seeds(self, numbers, check):
        for seed in numbers:
            with self.subTest(seed=seed):
                os.mkdir(str(seed))
                os.chdir(str(seed))
                try:
                    check(seed)
                finally:
                    os.chdir("..")

    def expect_slow(self, hosts, keys, seed):
        """Returns whether each rank is slow, or None if the hosts cannot be as the keys say. A job
        with one rank on each host and no host file tells what the seed draws."""
        used = list(dict.fromkeys(hosts))
        slow = {re.sub(r"nid0+(?=\d)", "nid", name) for name in keys.get("slow_host_names", [])}
        if not slow <= set(used) or keys.get("slow_hosts", 0) > len(used):
            return None
        if keys.get("slow_hosts"):
            self.pcollsim("run", "--force", "-o", "plain", self.write("plain.yaml", {
                "ranks": len(used), "steps": 1, "seed": seed,
                "platform": {"model": "flat", "slow_hosts": keys["slow_hosts"], "slow_factor": 2},
                "collective": {"kind": "sync", "bytes": 8},
                "workload": {"compute": f"{COMPUTE_S}s"}}))
            self.assertEqual(sum(slow_ranks("plain")), keys["slow_hosts"])
            slow |= {host for host, is_slow in zip(used, slow_ranks("plain")) if is_slow}
        return [host in slow for host in hosts]

    def write_platform(self, file, prefix):
        if file in ("foreign", "renamed"):
            self.write_text("net.xml", FOREIGN.format(prefix))
            return
        self.pcollsim("platform", "job.yaml", "-o", "net.xml")
        if file != "generated":
            edit_latencies("net.xml")
        if file == "uncommented":  # as Python's ElementTree leaves it
            self.write_text("net.xml", re.sub(r"(?s)<!--.*?-->", "", Path("net.xml").read_text()))

    def start(self, case):
        self.write("job.yaml", case.job)
        self.write_text("hosts", case.text)
        if case.start in ("built-in", "rounds"):
            return self.attempt("run", "job.yaml", "-o", "out", "--machine", case.start)
        self.write_platform(case.file, case.prefix)
        if case.start == "smpirun":
            return self.attempt_smpirun(case.job["ranks"], "hosts", "job.yaml", "-o", "out")
        if case.start == "imposed":
            return self.attempt("run", "job.yaml", "-o", "out", "--set=platform.file=net.xml",
                                "--set=platform.hostfile=hosts")
        self.write("job.yaml", {**case.job,
                                "platform": {"file": "net.xml", "hostfile": "hosts", **case.keys}})
        return self.attempt("run", "job.yaml", "-o", "out")

    def check_run(self, seed):
        case = draw_case(seed)
        done = self.start(case)
        # An override that puts a file in the place of a model leaves that model's keys out.
        keys = {} if case.start == "imposed" else case.keys
        slow = self.expect_slow(case.hosts, keys, case.job["seed"])
        self.assertEqual((done.returncode, Path("out").exists()),
                         (2, False) if slow is None else (0, True), done.stderr)
        if slow is None:
            self.assertIn("platform.slow_host", done.stderr)
            return
        self.assertEqual(slow_ranks("out"), slow)
        if case.per_host:
            delays = [round(time % COMPUTE_S, 11) for time in first_times("out")]
            self.assertEqual(partition(delays), partition(case.hosts))

        machine = case.start if case.start in ("built-in", "rounds") else "smpi"
        self.pcollsim("run", "out", "-o", "again", "--machine", machine)
        for name in "scenario.yaml", "steps.csv", "rounds.csv":
            self.assertEqual(Path("again", name).read_text(), Path("out", name).read_text(), name)
        lacks_mark = keys.get("scale", 1) > 1 and case.file not in ("generated", "edited")
        self.assertEqual([SCALE_WARNING in text for text in (done.stderr, self.errors)],
                         [lacks_mark] * 2)

    def test_a_run_and_its_rerun_have_the_slow_ranks_and_nodes_of_their_hosts(self):
        self.for_seeds(seeds(3, 2 * len(STARTS)), self.check_run)

    def check_study(self, seed):
        draw = random.Random(seed)
        file = ["edited", "generated", "foreign"][seed % 3]
        sizes = draw.sample([4, 6, 8, 12], 2)
        keys = draw.choice([{}, {"slow_hosts": 1, "slow_factor": 2}])
        job = {"format": 2, "name": "job", "ranks": 12, "steps": 6, "seed": draw.randint(1, 99),
               "platform": {"model": "fat-tree", **keys},
               "collective": {"kind": "sync", "bytes": "1MiB"},
               "workload": {"compute": f"{COMPUTE_S}s", "delay": DELAY}}
        self.write("job.yaml", job)
        self.write_platform(file, "node-")
        pool = [f"node-{number}" for number in range(12)]
        form = draw.choice(["lines", "counts", "dealt", "short"])
        for ranks in sizes:
            if ranks == sizes[0] or seed % 2:  # Some loops write the host file for each size.
                text, hosts = draw_hosts(draw, form, pool, 12, 1)
            for kind in "sync", "solo":
                done = self.attempt_smpirun(
                    ranks, self.write_text("hosts", text), "job.yaml", "-o", f"{kind}-{ranks}",
                    "--set", f"ranks={ranks}", "--set", f"collective.kind={kind}")
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertEqual(slow_ranks(f"{kind}-{ranks}"),
                                 self.expect_slow(hosts[:ranks], keys, job["seed"]))
        alone = [row for ranks in sizes for row in self.rivals(f"sync-{ranks}", f"solo-{ranks}")]
        self.assertEqual(len(alone), 2)
        self.assertTrue(all(speedup and "unequal-data" not in caveats
                            for speedup, caveats in alone), alone)
        self.assertEqual(self.rivals(*Path().glob("s*-*")), sorted(alone))

    def rivals(self, *folders):
        rows = csv.DictReader(self.pcollsim("report", *folders, "--format", "wide").splitlines())
        return sorted((row["speedup_goodput"], row["caveats"])
                      for row in rows if row["kind"] != "sync")

    def test_a_study_of_several_sizes_reports_each_as_if_it_were_alone(self):
        self.for_seeds(seeds(1, 4), self.check_study)


if __name__ == "__main__":
    unittest.main()
