"""The table, CSV file and plot of replay()."""
import csv
import importlib
import io
import tempfile
from pathlib import Path
from typing import Any, Optional

from .files import check_replaceable, make_directory, write_atomically
from .outcome import Curve, Outcome, Range

_CSV, _PLOT = "replay.csv", "replay.svg"
_CREATOR = "pcoll_torch.replay"
_COLUMNS = ("rule", "speedup", "steps", "seeds", "extra_steps", "extra_steps_min",
            "extra_steps_max", "net_gain", "net_gain_min", "net_gain_max", "net_gain_bound",
            "verdict")


def format_table(outcomes: list[Outcome], ranks: int, steps: int, seeds: int) -> str:
    rows = [("rule", "steps per hour", "extra steps", "net gain", "verdict")]
    for outcome in outcomes:
        opposite = {"at most": "at least", "at least": "at most", "": ""}[outcome.gain_bound]
        rows.append((outcome.rule, f"{_percent(outcome.speedup - 1)} %",
                     _format_range(outcome.extra_steps, opposite),
                     _format_range(outcome.net_gain, outcome.gain_bound), outcome.verdict))
    widths = [max(map(len, column)) for column in zip(*rows)]
    spread = f"mean and range of {seeds} seeds" if seeds > 1 else "one seed"
    return "\n".join([
        f"Reaching the same loss as sync on {ranks} ranks, in runs as long as {steps} sync steps "
        f"({spread}):",
        "",
        *("  ".join(map(str.ljust, row, widths)).rstrip() for row in rows),
        "",
        "Replay suits a small stand-in model. A larger model or a longer run can behave "
        "differently.",
    ])


def _percent(fraction: float) -> str:
    return f"{round(100 * fraction):+d}"


def _format_range(values: Optional[Range], bound: str) -> str:
    if values is None:
        return "-"
    spread = f" ({_percent(values.min)} to {_percent(values.max)})"
    return f"{bound} {_percent(values.mean)} %{spread if values.min < values.max else ''}".lstrip()


def prepare(directory: Path) -> None:
    """Fail before the training starts if its results could not be written."""
    importlib.import_module("matplotlib.figure")
    make_directory(directory)
    check_replaceable(directory / _CSV, ",".join(_COLUMNS))
    check_replaceable(directory / _PLOT, _CREATOR)
    tempfile.TemporaryFile(dir=directory).close()


def write(directory: Path, outcomes: list[Outcome], curves: list[Curve]) -> tuple[Path, Path]:
    write_atomically(directory / _CSV, _format_csv(outcomes))
    write_atomically(directory / _PLOT, _draw([each for each in outcomes if each.trials], curves))
    return directory / _CSV, directory / _PLOT


def _format_csv(outcomes: list[Outcome]) -> str:
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n")
    writer.writerow(_COLUMNS)
    unknown = ("", "", "")
    for each in outcomes:
        writer.writerow([each.rule, each.speedup, each.steps, len(each.trials),
                         *(each.extra_steps or unknown), *(each.net_gain or unknown),
                         each.gain_bound if each.net_gain else "", each.verdict])
    return text.getvalue()


def _draw(outcomes: list[Outcome], curves: list[Curve]) -> str:
    # A Figure of its own leaves the backend and the open figures of the user's pyplot alone.
    figure = importlib.import_module("matplotlib.figure").Figure(
        figsize=(11, max(4, 1.5 + 0.45 * len(outcomes))), constrained_layout=True)
    gains, losses = figure.subplots(1, 2)
    _draw_gains(gains, outcomes)
    _draw_losses(losses, outcomes, curves)
    text = io.StringIO()
    figure.savefig(text, format="svg", metadata={"Creator": _CREATOR, "Date": None})
    return text.getvalue()


def _label(outcome: Outcome) -> str:
    return outcome.rule.replace("$", r"\$")


def _draw_gains(axes: Any, outcomes: list[Outcome]) -> None:
    rows = range(len(outcomes))
    axes.barh(rows, [100 * (each.speedup - 1) for each in outcomes], height=0.5, color="0.88")
    for row, outcome in enumerate(outcomes):
        gain = outcome.net_gain
        if gain is None:
            axes.text(0, row, " cannot tell", va="center")
            continue
        marker = {"at most": "<", "at least": ">", "": "o"}[outcome.gain_bound]
        axes.plot([100 * gain.min, 100 * gain.max], [row, row], "|-", color=f"C{row}")
        axes.plot(100 * gain.mean, row, marker, color=f"C{row}")
    axes.axvline(0, color="black", linewidth=0.8)
    axes.set_yticks(rows, [_label(each) for each in outcomes])
    axes.set(title="Net gain, with its range over seeds", ylim=(len(outcomes) - 0.5, -0.5),
             xlabel="gain over sync (%); grey bars show steps per hour")


def _draw_losses(axes: Any, outcomes: list[Outcome], curves: list[Curve]) -> None:
    for seed, curve in enumerate(curves):
        axes.plot(list(curve), list(curve.values()), ".-", color="0.5", linewidth=0.8,
                  label="sync" if seed == 0 else None)
    for row, outcome in enumerate(outcomes):
        axes.plot([outcome.steps] * len(outcome.trials), [each.loss for each in outcome.trials],
                  "o", color=f"C{row}", label=_label(outcome))
    lowest, highest = axes.dataLim.intervaly
    if 0 < 10 * lowest < highest:
        axes.set_yscale("log")
    axes.set(title="Final loss of each run", xlabel="length of the run (steps)", ylabel="loss")
    axes.legend()
