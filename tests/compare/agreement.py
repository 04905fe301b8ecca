"""The gain that `compare` prints is the one that `run` and `report` find on its scenarios."""
import csv
import random
import subprocess
import sys
from pathlib import Path

RULES = ("solo, solo late=drop, majority late=replace, quorum 80%, backup-workers 50%, "
         "backup-workers late=accumulate, dense-ovlp buckets=4, drop-compute, local-sgd, "
         "diloco every=40, wagma, hierarchical-sgd levels=2x4/8x16")
JOB = """format: 1
ranks: 16
platform: {preset: h100-ndr}
collective: {kind: sync, bytes: 400MB}
workload:
  compute: {distribution: lognormal, median: 400ms, sigma: 0.2}
  compute_parts: 2
"""
POINTS = 0.02


def pcollsim(*arguments):
    return subprocess.run(["pcollsim", *arguments], check=True, text=True,
                          stdout=subprocess.PIPE).stdout


def read(path):
    with open(path) as file:
        return list(csv.DictReader(file))


def write_log(path):
    """The pauses give the rules that overlap another pair of files than the other rules."""
    generator = random.Random(1)
    with open(path, "w") as log:
        log.write("rank,step,compute_s\n")
        for step in range(960):
            for rank in range(16):
                pause = generator.expovariate(2) if generator.random() < 0.01 else 0
                log.write(f"{rank},{step},{0.4 * generator.lognormvariate(0, 0.15) + pause}\n")


def check(name, *arguments):
    pcollsim("compare", *arguments, "--rules", RULES, "--seeds", "1", "--schedules", "-o", name)
    gains = {row["rule"]: float(row["more_samples"]) for row in read(f"{name}/compare.csv")}
    index = read(f"{name}/schedules/index.csv")
    assert len(index) == len(RULES.split(",")) + 1, index
    for number, row in enumerate(index):
        pcollsim("run", "-q", f"{name}/schedules/{row['scenario']}", "-o", f"{name}-{number}")
    failed = False
    for number, row in list(enumerate(index))[1:]:
        report = pcollsim("report", f"{name}-0", f"{name}-{number}", "--format", "csv")
        [found] = [line for line in csv.DictReader(report.splitlines())
                   if line["metric"] == "speedup_goodput"]
        gain = float(found["value"]) - 1
        print(f"{name}: {row['rule']}: {gains[row['rule']]:+.3f} by compare, {gain:+.3f} by report")
        failed |= abs(gain - gains[row["rule"]]) > POINTS or "unequal" in found["caveats"]
    return failed


Path("job.yaml").write_text(JOB)
write_log("log.csv")
sys.exit(check("job", "job.yaml") | check("log", "log.csv", "--gradient", "1GB"))
