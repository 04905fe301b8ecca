"""A failed allocation never changes an answer.

Each command is repeated with one allocation failing, for every place that allocates. It must then
give the same output as before, or end with an error that names the lack of memory. A sweep that has
ended so must keep its finished runs, and give the same table when it is resumed.

Usage: failed_allocations.py CASE...
"""
import itertools
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

BUILD, SOURCE = Path(os.environ["PCS_BUILD"]), Path(os.environ["PCS_SOURCE"])
DATA, RELEASE = SOURCE / "tests/data", SOURCE / "tests/releases/1.2.0"
SCENARIO = """format: 1
ranks: 4
steps: 24
platform: {preset: h100-ndr}
collective: {kind: solo, bytes: 64KiB}
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.3}}
"""
SWEEP = "scenario: job.yaml\nvary: {collective.kind: [sync, solo], ranks: [2, 4]}\nrepeat: 2\n"
LOST = SOURCE / "tests/run/store/host_files/release-1.6.0"
QUICKLY = ["--seeds", "1", "-o", "."]
PAGE = ["--format", "html", "-o", "page.html"]
CASES = {
    "late_timer": ["compare", "../late.csv", *QUICKLY],
    "slow_host": ["compare", "../slow.csv", "--rules", "solo", *QUICKLY],
    "noise": ["compare", "../noise.yaml", "--rules", "solo", *QUICKLY],
    "recording": ["compare", RELEASE / "recordings/times", "--rules", "solo", "--schedules",
                  "--measured", RELEASE / "recordings/real", *QUICKLY],
    "distribution": ["compare", "{distribution: lognormal, median: 1s, sigma: 0.3}", "--ranks", "4",
                     "--platform", DATA / "samples/imb.txt", "--benchmark-nodes", "8",
                     "--rules", "solo", *QUICKLY],
    "blocking": ["workload", "import", DATA / "import/csv/16-less-communication/log.csv"],
    "labels": ["workload", "import", "../labels.csv", "--column", "time"],
    "console": ["workload", "import", DATA / "samples/console.log"],
    "lists": ["workload", "import", DATA / "samples/lists.json"],
    "metrics": ["workload", "import", DATA / "samples/per-metric"],
    "profiles": ["workload", "import", *sorted(DATA.glob("import/profiles/rank*.json.gz"))],
    "workload": ["workload", "{distribution: lognormal, median: 1s, sigma: 0.3}", "--ranks", "4"],
    "model_notes": ["workload", "{distribution: where, steps: 900, of: {distribution: trace, "
                    "file: ../labels.csv}}", "--samples", "80"],
    "aliases": ["workload", "{distribution: sum, of: [&a {distribution: empirical, unit: 1ms, "
                "file: ../weights.csv}, {<<: *a, unit: 2ms}]}", "--samples", "80"],
    "vectors": ["report", DATA / "vectors"],
    "vectors_import": ["workload", "import", DATA / "vectors/sync"],
    "shipped": ["run", "corners", "--estimate"],
    "sweep_page": ["report", "../sweep", *PAGE],
    "sweep_table": ["report", "../sweep", "--detail"],
    "spreadsheet": ["report", DATA / "samples/spreadsheet.csv", "--format", "csv"],
    "intervals": ["report", "../long", "--format", "csv"],
    "folders": ["report", RELEASE / "results", *PAGE],
    "run": ["run", "../job.yaml", "--set", "output.messages=true", "-o", "result"],
    "stated": ["run", "../stored/scenario.yaml", "--platform", "cray-xc", "-o", "result"],
    "written_out": ["run", "../copy.yaml", "--set=costs.preset=ideal", "-o", "result"],
    "crowded": ["run", "../job.yaml", "--set=ranks=24", "--set=steps=2", "--set=placement=random",
                "--set=platform={model: fat-tree, taper: 4, leaf_hosts: 8}", "-o", "result",
                "--set=collective={kind: solo, bytes: 16MiB, buckets: 4}"],
    "shared_stack": ["run", "../job.yaml", "--set=ranks=257", "--set=steps=1", "-o", "result",
                     "--set=collective.kind=sync",
                     "--set=platform={model: flat, message_delay: 1us}"],
    "compact": ["run", "../job.yaml", "--set=collective={kind: solo, bytes: 1MiB}", "-o", "result"],
    "in_turn": ["run", "../job.yaml", "--set=collective.buckets=3", "-o", "result"],
    "sparse": ["run", "sparse", "--set=ranks=4", "--set=collective.elements=9000", "-o", "result"],
    "training": ["run", "../job.yaml", "--set=collective={kind: solo}", "-o", "result",
                 "--set=train={model: perceptron, dimensions: 9, hidden: 5, eval_points: 8}"],
    "fit": ["platform", "../job.yaml", "--set=platform={model: fat-tree, ranks_per_node: 4}",
            "--fit", DATA / "allreduce/abci-v-2.txt", "--benchmark-nodes", "2"],
    "lost_keys": ["report", LOST / "drawn", LOST / "named", "--format", "csv"],
    "loop": ["report", "../loop", "--plots", "plots"],
    "sweep_folder": ["sweep", "../sweep", "--set", "steps=2", "-j", "1", "-o", "result"],
    "sweep": ["sweep", "../sweep.yaml", "-j", "1", "-o", "result"],
    "options": ["sweep", "../job.yaml", "--vary=ranks=2,4", "--repeat=2", "-j1", "-o", "result"],
    "old_collect": ["sweep", "old", "--collect"],
    "old_table": ["sweep", "old", "-j", "1"],
    "old_half": ["sweep", "old", "-j", "1"],
}
# Each repetition of these cases gets a copy of the folder, named "old".
OLD_SWEEPS = {"old_collect": SOURCE / "tests/releases/1.7.5/sweep-finished",
              "old_table": SOURCE / "tests/releases/1.7.5/sweep-finished",
              "old_half": SOURCE / "tests/releases/1.7.5/sweep-half"}
NOT_COMPARED = re.compile(r"manifest\.yaml|lock|rows-.*")
ERROR = re.compile(r"out of memory|Cannot allocate memory|cannot write to stdout")


def write_inputs(directory):
    draw = random.Random(1)
    slow = [f"host{rank},{step},{draw.gauss(100, 5) * (1.5 if rank == 2 else 1):.3f}"
            for step in range(40) for rank in range(4)]
    # Rank 3 loads for 60 ms outside its timer, and the timers of the others include the wait.
    late = [f"{rank},{step},{level + draw.gauss(0, 0.2) - 60 * (rank == 3):.3f}"
            for step in range(60) for level in [draw.gauss(200, 15)] for rank in range(8)]
    (directory / "slow.csv").write_text("\n".join(["host,step,compute_ms", *slow, ""]))
    (directory / "labels.csv").write_text("\n".join(["host,step,time_ms,api", *(
        f"{row},{'allreduce' if i % 8 < 4 else 'none'}" for i, row in enumerate(slow)), ""]))
    (directory / "late.csv").write_text("\n".join(["rank,step,compute_ms", *late, ""]))
    (directory / "weights.csv").write_text("value,weight\n1,9\n2,1\n")
    (directory / "job.yaml").write_text(SCENARIO)
    (directory / "noise.yaml").write_text(
        "{format: 2, ranks: 4, replica_gpus: 2, collective: {kind: sync, bytes: 8}, platform: "
        "{model: flat, slow_hosts: 1, slow_factor: 3}, workload: {compute: 10ms, delay: "
        "{distribution: noise, period: 90ms, duration: 5ms}}}")
    (directory / "sweep.yaml").write_text(SWEEP)
    subprocess.run([BUILD / "pcollsim", "sweep", "sweep.yaml", "-o", "sweep"], cwd=directory,
                   check=True, capture_output=True)
    for options in ["-o", "stored"], ["-o", "long", "--set=steps=777"]:  # enough for intervals
        subprocess.run([BUILD / "pcollsim", "run", "job.yaml", *options], cwd=directory,
                       check=True, capture_output=True)
    for preset, grace in ("gh200-ss11", "0s"), ("h100-ndr", "0s"), ("h100-ndr", "1ms"):
        subprocess.run([BUILD / "pcollsim", "run", "job.yaml", f"--set=platform={preset}",
                        f"--set=collective.grace={grace}", "--set=output.trace=summary",
                        "-o", f"loop/{preset}-{grace}"],
                       cwd=directory, check=True, capture_output=True)
    shutil.copy(directory / "stored/scenario.yaml", directory / "copy.yaml")


def run(name, directory, caller):
    """Return the exit code, the messages and the files, and the stack of a failed allocation."""
    work, mark = directory / "work", directory / "mark"
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir()
    mark.unlink(missing_ok=True)
    if name in OLD_SWEEPS:
        shutil.copytree(OLD_SWEEPS[name], work / "old")
    if name == "old_collect":
        (work / "old/results.csv").unlink()
    # These cases do without gnuplot, which would take most of their time.
    search = {"PATH": "/nowhere"} if name in ("sweep_page", "loop") else {}
    done = subprocess.run(
        [BUILD / "pcollsim", *CASES[name]], cwd=work, capture_output=True, text=True,
        errors="replace",
        env={**os.environ, "LC_ALL": "C", "LD_LIBRARY_PATH": str(BUILD / "tests/helpers"),
             "LD_PRELOAD": "libfailing_malloc.so", "PCS_TEST_FAILING_CALLER": str(caller),
             "PCS_TEST_FAILURE_MARK": str(mark), **search})
    output = {str(path.relative_to(work)): path.read_bytes() for path in work.rglob("*")
              if path.is_file() and not NOT_COMPARED.fullmatch(path.name)}
    output["stdout"] = done.stdout
    output["stderr"] = re.sub(r"(?m)^progress: .*\n", "", done.stderr)
    return done.returncode, output, mark.read_text() if mark.exists() else None


def resumes(name, directory, expected):
    """Repeats a sweep in the folder that a failed allocation has left."""
    work = directory / "work"
    rows = work / "result/rows-1-of-1"
    lines = rows.read_text().splitlines(keepends=True) if rows.exists() else []
    left = len(expected.splitlines()) - 1 - sum(",done," in line for line in lines)
    done = subprocess.run([BUILD / "pcollsim", *CASES[name], "--retry"], cwd=work, text=True,
                          capture_output=True)
    table = work / "result/results.csv"
    return f", {left} to do" in done.stderr and table.read_bytes() == expected


def check(name, directory):
    code, expected, _ = run(name, directory, 0)
    assert code == 0 or "suspect is rank 3" in expected["stdout"], expected
    failures = refusals = 0
    for caller in itertools.count(1):
        other_code, output, stack = run(name, directory, caller)
        if stack is None:
            break
        if name == "old_table" and expected["old/results-before-1.csv"] not in output.values():
            failures += 1
            print(f"FAILED: {name}, caller {caller}: the old table is lost\n{stack}")
        elif name == "options" and not resumes(name, directory, expected["result/results.csv"]):
            failures += 1
            print(f"FAILED: {name}, caller {caller}: the sweep does not resume\n{stack}")
        elif other_code in (1, 2) and ERROR.search(output["stderr"]):
            refusals += 1
        elif (other_code, output) != (code, expected):
            failures += 1
            changed = [key for key in {*output, *expected} if output.get(key) != expected.get(key)]
            print(f"FAILED: {name}, caller {caller}: exit code {other_code}, changed {changed}\n"
                  f"{output['stderr'][-300:]}{stack}")
    print(f"{name}: {caller - 1} allocations failed in turn; {refusals} ended the command")
    return failures == 0 and refusals > 10


with tempfile.TemporaryDirectory() as scratch:
    write_inputs(Path(scratch))
    sys.exit(not all([check(case, Path(scratch)) for case in sys.argv[1:] or CASES]))
