#!/usr/bin/env python3
"""Measures the processor time of a run with a simple Python policy against the same fixed rule.

    benchmarks/policy.py build/pcollsim [STEPS...]

The target is a ratio of at most 2 on 64 ranks. The policy runs in the Python that runs this script.
A time is the median of 9 runs, in which the variants take turns. It includes all processes, and
thus the start of Python.
"""
import json
import resource
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

REPEATS = 9
SCENARIO = {"ranks": 64,
            "collective": {"kind": "quorum", "arrivals": 48, "bytes": "1MiB"},
            "workload": {"compute": {"distribution": "lognormal", "median": "10ms", "sigma": 0.3}}}
# All of them answer with the scenario's quorum, so every variant simulates the same events.
POLICIES = {"constant": "Wait(48)",
            "reads-calls": "Wait(48 if sum(call.compute_s for call in past.calls) >= 0 else 1)"}


def processor_time(command: list[str]) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def write_variants(work: Path) -> dict[str, list[str]]:
    variants: dict[str, list[str]] = {"fixed": []}
    for name, answer in POLICIES.items():
        file = work / f"{name}.py"
        file.write_text(f"#!{sys.executable}\nfrom pcollsim.policy import Wait, serve\n"
                        f"serve(lambda past: {answer})\n")
        file.chmod(0o755)
        variants[name] = ["--set", f"collective.policy={name}", "--policy", str(file)]
    return variants


def measure(program: str, steps: int, work: Path) -> None:
    scenario = work / "job.yaml"
    scenario.write_text(json.dumps({**SCENARIO, "steps": steps}))
    variants = write_variants(work)
    times: dict[str, list[float]] = {name: [] for name in variants}
    for _ in range(REPEATS):
        for name, options in variants.items():
            times[name].append(processor_time(
                [program, "run", str(scenario), "-q", "--force", "-o", str(work / name), *options]))
    for name in variants:
        if (work / name / "steps.csv").read_bytes() != (work / "fixed/steps.csv").read_bytes():
            sys.exit(f"the policy {name} gives other steps than the fixed rule")
        median = statistics.median(times[name])
        ratio = median / statistics.median(times["fixed"])
        print(f"{steps:6} {name:12} {median * 1e3:12.1f} {ratio:6.2f}", flush=True)


def main() -> None:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    print(f"{'steps':>6} {'variant':12} {'processor ms':>12} {'ratio':>6}")
    with tempfile.TemporaryDirectory() as work:
        for steps in sys.argv[2:] or ["100", "1000"]:
            measure(sys.argv[1], int(steps), Path(work))


if __name__ == "__main__":
    main()
