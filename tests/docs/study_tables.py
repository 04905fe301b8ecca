"""Each row of figures in docs/evidence/studies.md follows from the results of its commands."""
import csv
import os
import re
import subprocess
import sys
from pathlib import Path

PAGE = Path(os.environ["PCS_SOURCE"], "docs/evidence/studies.md").read_text("utf-8")


def table_rows(text):
    return [[cell.strip(" *") for cell in line.split("|")[1:-1]]
            for table in re.findall(r"(?m)(?:^\|.*\n)+", text)
            for line in table.splitlines()[2:]]


def span(values, digits=2):
    return " to ".join(dict.fromkeys(f"{end(values):.{digits}f}" for end in (min, max)))


def settings(folder, caveat=""):
    text = subprocess.check_output(["pcollsim", "report", folder, "--format", "wide"], text=True)
    rows = list(csv.DictReader(text.splitlines()))
    assert all(row["caveats"] in ("", caveat) for row in rows), folder
    return rows


def border(rows, rival, sigma):
    solo, other = ({row["collective.bytes"]: float(row["speedup_goodput"]) for row in rows
                    if (row["kind"], row["workload.compute.sigma"], row["platform.preset"])
                    == (kind, sigma, "cray-xc")} for kind in ("solo", rival))
    return ["none", *(size for size in solo if solo[size] >= 1.1 * other[size])][-1]


def map_rows():
    sweeps = [settings(folder) for folder in ("free", "map", "dear")]
    for kind in {row["kind"] for row in sweeps[1]}:
        yield [kind, span([float(row["staleness_mean"]) for row in sweeps[1]
                           if row["kind"] == kind])]
        for sigma in "0.1", "0.3", "0.6":
            yield [kind, sigma, *(border(rows, kind, sigma) for rows in sweeps)]


def step_times(folder, *keys):
    """Yields the values of the keys, followed by the step times of their settings in ms."""
    lines = {}
    for row in settings(folder):
        lines.setdefault(tuple(row[key] for key in keys), []).append(
            f"{1000 * float(row['step_time_s']):.1f}")
    for values, times in lines.items():
        yield [*values, *times]


def placement_rows():
    for preset, rendering, routing, *times in step_times(
            "placement", "platform.preset", "platform.rendering", "platform.routing"):
        yield [preset, rendering or routing or "default", *times]


def large_job_rows():
    lines = {}
    for row in settings("large", "approximate"):
        lines.setdefault((row["platform.preset"], f"{int(row['ranks']):,}"), []).append(
            f"{1000 * float(row['step_time_s']):.0f} ms" if row["kind"] == "sync" else
            f"{float(row['speedup_goodput']):.2f} ({float(row['staleness_mean']):.2f})")
    for job, cells in lines.items():
        yield [*job, *cells]


def large_job_errors():
    script = Path(os.environ["PCS_SOURCE"], "benchmarks/large_jobs.py")
    return table_rows(subprocess.check_output([sys.executable, script, "pcollsim", "short"],
                                              text=True))


def knee_rows():
    runs = list(csv.DictReader(Path("knee/knee.csv").read_text().splitlines()))
    solo = {(run["workload"], run["ranks"]): float(run["speedup"]) - 1
            for run in runs if run["kind"] == "solo"}
    for position, name in {"0": "first of all (solo)", "3": "first of 4", "4": "first of 2",
                           "5": "one drawn (majority)", "7": "last of 4"}.items():
        own = [run for run in runs if run["position"] == position]
        shares = [100 * (float(run["speedup"]) - 1) / solo[run["workload"], run["ranks"]]
                  for run in own]
        yield [name, span(shares, 0) + " %", span([float(run["staleness_mean"]) for run in own])]


def check_persistence():
    rows = settings("persistence")
    sync, solo, pipelined = (
        [float(row[column]) for row in rows if row["kind"] == kind] for kind, column in (
            ("sync", "step_time_s"), ("solo", "speedup_goodput"), ("pipe-sgd", "speedup_goodput")))
    assert solo == sorted(solo, reverse=True)
    stretches = sorted({1 / (1 - float(row["workload.compute.correlation"])) for row in rows})
    leads = [own > rival for own, rival in zip(solo, pipelined)]
    assert leads == sorted(leads, reverse=True)
    before, after = stretches[sum(leads) - 1:sum(leads) + 1]
    for words in (f"falls from {solo[0]:.2f} to {solo[-1]:.2f}",
                  f"overtakes it between stretches of {before:.0f} and {after:.0f} steps",
                  f"stays at {span([1000 * step for step in sync], 0)} ms"):
        assert words in " ".join(PAGE.split()), words


def check_block_placement():
    study = Path(os.environ["PCS_SOURCE"], "workloads/studies/large-jobs.yaml").read_text()
    Path("block.yaml").write_text(re.sub(r"ranks: \[.*", "ranks: [1024]", study))
    subprocess.run(["pcollsim", "sweep", "block.yaml", "--set", "placement=block",
                    "--machine", "rounds", "-o", "block"], check=True)
    solo, = (float(row["speedup_goodput"]) for row in settings("block", "approximate")
             if (row["kind"], row["platform.preset"]) == ("solo", "cray-xc"))
    assert f"at 1,024 ranks is {solo:.2f} instead" in " ".join(PAGE.split()), solo


check_persistence()
check_block_placement()

# docs/reference/machines.md says that these errors of the speedups are within 4 %.
errors = [abs(float(cell.split()[0])) for row in large_job_errors() for cell in row[2:]]
assert len(errors) == 36 and 3 < max(errors) <= 4, errors

learning = table_rows(Path("learning.md").read_text("utf-8"))
results = [*map_rows(), *knee_rows(), *placement_rows(), *large_job_rows(),
           *step_times("rivals", "workload.compute.sigma", "collective.bytes"),
           *(row[:7] for row in table_rows(Path("baselines.md").read_text())),
           *([method, *(row[5] for row in learning if row[1] == method)]
             for _, method, *_ in learning)]
shown = table_rows(PAGE)
assert shown
sys.exit("\n".join(f"no result gives {row}" for row in shown if row not in results) or 0)
