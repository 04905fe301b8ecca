#!/usr/bin/env python3
"""Times every feature through each interface, on a small and a large input, beside another build.

    benchmarks/features.py build/pcollsim OTHER_BUILD/pcollsim [PATTERN]

The first table has the worst ratio of processor times first. Each time is the least of up to three
alternating runs, and includes child processes. The second table ranks the kinds by their time per
message. The third has the features that the other build lacks. A regular expression selects cases
by name. It needs GNU time and pandas.
"""
import argparse
import json
import os
import random
import re
import resource
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, Iterator, NamedTuple, Optional, Sequence

from accuracy import find_program, print_table, read

REPEATS = 3
REPEATED_S_MAX = 4  # Slower pairs of runs are timed once.
DENSE: dict[str, Any] = {"bytes": "2MiB"}
BOUNDED = {**DENSE, "max_staleness": 3}
SPARSE: dict[str, Any] = {"elements": 50000}
KINDS: dict[str, dict[str, Any]] = {
    **dict.fromkeys(["mpi", "sync", "backup-workers", "drop-compute", "local-sgd", "wagma",
                     "gossip", "d-psgd", "sgp", "parameter-server", "pipe-sgd"], DENSE),
    **dict.fromkeys(["dense", "topka", "topkdsa", "gtopk", "gaussiank", "oktopk"], SPARSE),
    "solo": BOUNDED, "majority": BOUNDED, "quorum": {**BOUNDED, "arrivals": "75%"},
    "dense-ovlp": {**DENSE, "buckets": 4}, "diloco": {**DENSE, "every": 16},
    "hierarchical-sgd": {**DENSE, "levels": "2x2/8xall"}}
LARGE_RANKS = {"built-in": 128, "rounds": 2048, "smpi": 16}
PYTHON_SWEEP = ("import pcollsim, sys; pcollsim.sweep(sys.argv[1], output='out', repeat=4, "
                "vary={'collective.kind': ['sync', 'solo', 'majority']})")
PYTHON_REPORT = "import pcollsim, sys; pcollsim.report(sys.argv[1]{})"
POLICY = ("#!/usr/bin/env python3\nfrom pcollsim.policy import Wait, serve\n"
          "serve(lambda past: Wait(arrivals=2))\n")
SMPIRUN = ('pcollsim platform "$1" -o net.xml --hostfile net.hosts && smpirun -np "$2" -platform '
           'net.xml -hostfile net.hosts "$(pcollsim --rank-program)" "$1" -o out')


class Case(NamedTuple):
    name: str
    arguments: list[str]  # of pcollsim, or a whole command if the first is Python or sh
    preparation: Sequence[str] = ()  # an untimed command of the same program
    may_be_new: bool = False  # whether the other build may fail on it


class Usage(NamedTuple):
    time_s: float
    wall_s: float
    memory_mib: float
    messages: int  # 0 unless it is a run that counts them


def write(name: str, contents: dict[str, Any]) -> str:
    Path(name).write_text(json.dumps(contents))
    return str(Path(name).resolve())


def job(kind: str, ranks: int) -> dict[str, Any]:
    """A parameter server's steps mean the same in all releases only in format 1."""
    is_server = kind == "parameter-server"
    return {"format": 1 if is_server else 2, "ranks": ranks,
            "steps": 64 * (ranks if is_server else 1),
            "platform": {"preset": "hdr-fat-tree"}, "collective": {"kind": kind, **KINDS[kind]},
            "workload": {"compute": {"distribution": "gamma", "shape": 9, "scale": "2ms"}}}


def write_log(ranks: int, steps: int) -> str:
    draws = random.Random(1)
    with open(f"log-{ranks}.csv", "w") as log:
        print("step,rank,compute_ms,allreduce_ms", file=log)
        for step in range(steps):
            times = [draws.gammavariate(40, 5) for _ in range(ranks)]
            end = max(times) + 20
            log.writelines(f"{step},{rank},{own:.3f},{end - own:.3f}\n"
                           for rank, own in enumerate(times))
    return str(Path(log.name).resolve())


def runs() -> Iterator[Case]:
    for machine, large in LARGE_RANKS.items():
        for kind in KINDS:
            for ranks in 4, large:
                file = write(f"{kind}-{ranks}.yaml", job(kind, ranks))
                yield Case(f"{kind}, {machine}, {ranks} ranks",
                           ["run", file, "--machine", machine, "-o", "out"])
    for model in "hyperplane", "softmax", "perceptron":
        for ranks, dimensions in (4, 16), (32, 512):
            file = write(f"{model}-{ranks}.yaml", {
                **job("solo", ranks), "steps": 256,
                "collective": {"kind": "solo", "sync_period": 8, "result": "in-order"},
                "train": {"model": model, "dimensions": dimensions, "points": 4096, "batch": 256}})
            yield Case(f"training {model}, {ranks} ranks", ["run", file, "-o", "out"])


def commands() -> Iterator[Case]:
    for ranks, log_steps in (8, 100), (128, 4000):
        scenario = write(f"base-{ranks}.yaml", job("solo", ranks))
        sweep = write(f"sweep-{ranks}.yaml", {
            "format": 2, "scenario": scenario, "repeat": 4,
            "vary": {"collective.kind": ["sync", "solo", "majority"]}})
        yield Case(f"sweep, {ranks} ranks", ["sweep", sweep, "-o", "out"])
        yield Case(f"sweep from Python, {ranks} ranks",
                   [sys.executable, "-c", PYTHON_SWEEP, scenario])
        stored = f"stored-{ranks}"
        storing = ["sweep", sweep, "--keep-runs", "-o", stored]
        for options in ("--detail", "--format=wide", "--format=html", "--plots=out",
                        "--where=seed=2"):
            yield Case(f"report {options}, {ranks} ranks", ["report", stored, options], storing)
        for options in "--plot=goodput -o out.pdf", "--baseline=kind=solo", "--format=tex":
            yield Case(f"report {options}, {ranks} ranks", ["report", stored, *options.split()],
                       storing, True)
        for name, options in ("report", ""), ("figure", ", plot='goodput', output='out.svg'"):
            yield Case(f"{name} from Python, {ranks} ranks",
                       [sys.executable, "-c", PYTHON_REPORT.format(options), stored], storing,
                       bool(options))
        yield Case(f"resumed sweep, {ranks} ranks", storing, storing)
        yield Case(f"smpirun, {ranks} ranks", ["sh", "-c", SMPIRUN, "sh", write(
            f"short-{ranks}.yaml", {**job("solo", ranks), "steps": 8}), str(ranks)])
        log = write_log(ranks, log_steps)
        yield Case(f"workload import, {ranks} ranks", ["workload", "import", log])
        yield Case(f"compare, {ranks} ranks", ["compare", log, "-o", "out"])
        yield Case(f"compare on a named network, {ranks} ranks",
                   ["compare", log, "--platform=a100-hdr", "--gradient=1GB", "-o", "out"])
        traced = write(f"traced-{ranks}.yaml", {
            **job("solo", 2 * ranks),
            "workload": {"compute": {"distribution": "trace", "file": log}}})
        yield Case(f"sweep of an extended trace, {ranks} ranks",
                   ["sweep", traced, "--vary=collective.kind=sync,solo", "-o", "out"])


def variations() -> Iterator[Case]:
    policy = Path("policy.py").resolve()
    policy.write_text(POLICY)
    policy.chmod(0o755)
    for ranks, steps, values in (4, 64, 4), (256, 2000, 60):
        base = write(f"varied-{ranks}.yaml", job("solo", ranks))
        for name, setting in (
                ("eager DiLoCo", "collective={kind: pipe-sgd, bytes: 2MiB, every: 8, "
                                 "average: weights, outer: {rate: 0.7, momentum: 0.9}}"),
                ("max", "workload.compute.max=25ms"),
                ("every", "workload.delay={distribution: where, every: 8, ranks: last, of: 5ms}")):
            yield Case(f"{name}, {ranks} ranks", ["run", base, f"--set={setting}", "-o", "out"],
                       may_be_new=True)
        ruled = [base, "--set=collective.policy=mine", f"--policy={policy}"]
        yield Case(f"policy, {ranks} ranks", ["run", *ruled, "-o", "out"])
        sweep = ["sweep", *ruled, "--repeat=4", "-o", f"ruled-{ranks}"]
        yield Case(f"resumed sweep of a policy, {ranks} ranks", sweep, sweep)
        long = ["run", base, f"--set=steps={steps}", "--machine=rounds", "-o", f"long-{ranks}"]
        for options in "--format=table", "--format=html":
            yield Case(f"report {options} of one run, {ranks * steps} calls",
                       ["report", long[-1], options], [*long, "--force"])
        axis = ",".join(map(str, range(1, values + 1)))
        yield Case(f"sweep --list, {3 * values ** 2} runs",
                   ["sweep", base, "--vary=collective.kind=sync,solo,majority", "--list",
                    f"--vary=seed={axis}", f"--vary=workload.compute.shape={axis}"])
    yield Case("info schema", ["info", "schema"], (), True)


def heavy() -> Iterator[Case]:
    """These take minutes. Their names begin with "heavy"."""
    def run(name: str, ranks: int, steps: int, **collective: Any) -> Case:
        file = write(f"{name}.yaml", {**job("solo", ranks), "steps": steps,
                                      "collective": collective})
        return Case(f"heavy: {name}", ["run", file, "-o", "out"])

    for kind in "topka", "topkdsa", "gtopk", "gaussiank", "oktopk":
        yield run(f"{kind}, 4 million elements", 64, 16, kind=kind, elements=4_000_000)
    yield run("sparse majority, 4 million elements", 64, 16, kind="majority", sparse="topka",
              late="replace", elements=4_000_000)
    for size in "1MB", "100MB":
        yield run(f"50 buckets of {size} in all", 200, 4, kind="solo", bytes=size, buckets=50)
        yield run(f"200 servers of {size} in all", 200, 4, kind="parameter-server", bytes=size,
                  servers=200)
    for ranks in 600, 2048:
        file = write(f"smpirun-{ranks}.yaml", {**job("solo", ranks), "steps": 3})
        yield Case(f"heavy: smpirun, {ranks} ranks", ["sh", "-c", SMPIRUN, "sh", file, str(ranks)])
    sweep = write("settings.yaml", {
        "format": 2, "scenario": {**job("solo", 4), "steps": 20}, "repeat": 3,
        "vary": {"collective.kind": ["sync", "solo", "majority"], "ranks": [4, 8, 12, 16, 24],
                 "collective.bytes": [65536 * 4 ** i for i in range(6)],
                 "workload.compute.shape": list(range(2, 12))}})
    yield Case("heavy: report --plots, 900 settings", ["report", "settings", "--plots=out"],
               ["sweep", sweep, "-o", "settings"])


class Build:
    """A program with its own working directory."""

    def __init__(self, program: Path, directory: str):
        self.program, self.directory = str(program), Path(directory)
        self.directory.mkdir()
        packages = subprocess.check_output([program, "--python-path"], text=True).strip()
        self.environment = {**os.environ, "PYTHONPATH": packages, "PYTHONDONTWRITEBYTECODE": "1",
                            "PATH": f"{program.parent}{os.pathsep}{os.environ['PATH']}"}

    def execute(self, arguments: Sequence[str], may_fail: bool = False) -> Optional[Usage]:
        """Returns None if the program refuses the job, as `rounds` does with some kinds."""
        shutil.rmtree(self.directory / "out", ignore_errors=True)
        is_whole = arguments[0] in (sys.executable, "sh")
        command = arguments if is_whole else [self.program, *arguments]
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        # GNU time is needed because a child of Python would inherit the interpreter's peak.
        done = subprocess.run(["time", "-f", "%e %M", "-o", "usage", *command],
                              cwd=self.directory, env=self.environment, stdout=subprocess.DEVNULL,
                              stderr=subprocess.PIPE, text=True, check=False)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        if done.returncode == 2 and arguments[0] == "run" or done.returncode and may_fail:
            return None
        if done.returncode != 0:
            sys.exit(f"{done.stderr}{self.program} failed on: {' '.join(arguments)}")
        summary = self.directory / "out/summary.csv"
        wall_s, peak_kib = map(float, (self.directory / "usage").read_text().split())
        return Usage(after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime,
                     wall_s, peak_kib / 1024,
                     int(read(summary)[0]["messages"] or 0) if summary.exists() else 0)


def measure(case: Case, builds: list[Build]) -> list[Usage]:
    """Returns each build's fastest run, or nothing if both refuse the case."""
    for build in builds if case.preparation else []:
        build.execute(case.preparation)
    if case.may_be_new and not builds[1].execute(case.arguments, may_fail=True):
        builds = builds[:1]
    runs_of_builds: list[list[Usage]] = [[] for _ in builds]
    for _ in range(REPEATS):
        pair = [build.execute(case.arguments) for build in builds]
        if not any(pair):
            return []
        for build, usage, usages in zip(builds, pair, runs_of_builds):
            if usage is None:
                sys.exit(f"Only {build.program} refuses the case: {case.name}")
            usages.append(usage)
        if sum(usages[0].time_s for usages in runs_of_builds) > REPEATED_S_MAX:
            break
    print("progress:", case.name, *(f"{min(usages).time_s:.3f} s" for usages in runs_of_builds),
          file=sys.stderr)
    return [min(usages) for usages in runs_of_builds]


def print_results(measured: dict[str, list[Usage]]) -> None:
    results = {name: usages for name, usages in measured.items() if len(usages) == 2}
    ratios = {name: new.time_s / old.time_s for name, (new, old) in results.items()}
    figures = [f"{build}, {unit}" for unit in ("s", "wall s", "MiB") for build in ("this", "other")]
    print_table(["case"], ["this / other", *figures], (
        [name, f"{ratios[name]:.2f}", *(f"{each.time_s:.3f}" for each in results[name]),
         *(f"{each.wall_s:.2f}" for each in results[name]),
         *(f"{each.memory_mib:.0f}" for each in results[name])]
        for name in sorted(ratios, key=ratios.__getitem__, reverse=True)))
    large = f", built-in, {LARGE_RANKS['built-in']} ranks"
    costs = [(1e6 * new.time_s / new.messages, name.removesuffix(large), new.messages)
             for name, (new, _) in results.items() if name.endswith(large) and new.messages]
    print_table(["kind"], ["messages", "us per message"],
                ([kind, messages, f"{cost:.2f}"] for cost, kind, messages in sorted(costs)[::-1]))
    print_table(["new feature"], ["s", "wall s", "MiB"], (
        [name, f"{new.time_s:.3f}", f"{new.wall_s:.2f}", f"{new.memory_mib:.0f}"]
        for name, usages in measured.items() if len(usages) == 1 for new in usages))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", metavar="PCOLLSIM", nargs=2, type=find_program)
    parser.add_argument("pattern", metavar="PATTERN", nargs="?", default="")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        builds = [Build(Path(program), name)
                  for program, name in zip(options.programs, ("this", "other"))]
        results = {case.name: measure(case, builds)
                   for case in (*runs(), *commands(), *variations(), *heavy())
                   if re.search(options.pattern, case.name)}
    print_results(results)
    print("Refused by both:",
          "; ".join(name for name, usages in results.items() if not usages) or "none")


if __name__ == "__main__":
    main()
