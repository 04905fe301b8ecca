"""docs/images/timeline.svg shows two real runs. PCS_UPDATE_GOLDEN=1 draws it again."""
import csv
import os
import subprocess
import sys
import tempfile
from pathlib import Path

PICTURE = Path(os.environ["PCS_SOURCE"], "docs/images/timeline.svg")
SCENARIO = """
ranks: 4
steps: 4
warmup: 0
collective: {kind: solo, bytes: 2MiB, sync_period: 4, in_place: true}
workload: {compute: {distribution: trace, file: times.csv}}
"""
COMPUTE_MS = [[9, 10, 22, 10], [22, 10, 9, 10], [10, 9, 10, 21], [11, 22, 10, 9]]
TITLES = {"sync": "sync: every round waits for the slowest rank",
          "solo": "solo: the first rank starts a round; here only the last round waits for all"}
ON_TIME, LATE, WAITING = "#0072b2", "#8fcdf0", "#e69f00"
LEFT, PIXELS_PER_S, ROW = 64, 7000, 17


def simulate(kind):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "job.yaml").write_text(SCENARIO)
        Path(folder, "times.csv").write_text("rank,step,seconds\n" + "".join(
            f"{rank},{step},{ms / 1000}\n"
            for rank, times in enumerate(COMPUTE_MS) for step, ms in enumerate(times)))
        subprocess.run([Path(os.environ["PCS_BUILD"], "pcollsim"), "run", "job.yaml", "-o", "run",
                        "--set", f"collective.kind={kind}"], cwd=folder, check=True)
        return list(csv.DictReader(Path(folder, "run/steps.csv").read_text().splitlines()))


def box(x, y, width, colour):
    return f'<rect x="{x:.1f}" y="{y}" width="{width:.1f}" height="{ROW - 4}" fill="{colour}"/>'


def text(x, y, words, weight="normal"):
    return f'<text x="{x:.1f}" y="{y + 11}" font-weight="{weight}">{words}</text>'


def panel(kind, top):
    calls = simulate(kind)
    yield text(LEFT, top - 20, TITLES[kind], "bold")
    for rank in range(len(COMPUTE_MS)):
        yield text(12, top + rank * ROW, f"rank {rank}")
    for call in calls:
        y = top + int(call["rank"]) * ROW
        compute, arrive, end = (float(call[column]) * PIXELS_PER_S
                                for column in ("compute_s", "arrive_s", "return_s"))
        yield box(LEFT + arrive - compute, y, compute, ON_TIME if call["fresh"] == "1" else LATE)
        yield box(LEFT + arrive, y, end - arrive, WAITING)
    end_s = max(float(call["return_s"]) for call in calls)
    yield text(LEFT + end_s * PIXELS_PER_S + 10, top + ROW, "4 steps")
    yield text(LEFT + end_s * PIXELS_PER_S + 10, top + 2 * ROW, f"in {end_s * 1000:.0f} ms", "bold")


def drawing():
    yield ('<svg xmlns="http://www.w3.org/2000/svg" width="780" height="236" viewBox="0 0 780 236" '
           'font-family="sans-serif" font-size="13" fill="#222">')
    yield '<rect width="780" height="236" fill="white"/>'
    yield from panel("sync", 30)
    yield from panel("solo", 132)
    for x, colour, words in ((LEFT, ON_TIME, "computing; gradient on time"),
                             (300, LATE, "computing; gradient late"),
                             (516, WAITING, "waiting and communicating")):
        yield box(x, 213, 18, colour)
        yield text(x + 24, 213, words)
    yield "</svg>\n"


picture = "\n".join(drawing())
if os.environ.get("PCS_UPDATE_GOLDEN"):
    PICTURE.write_text(picture)
sys.exit(0 if PICTURE.read_text() == picture else f"{PICTURE} differs from the runs")
