#!/usr/bin/env python3
"""Prints the errors of solo and majority against measured runs of eager-SGD's library fflib2.

    benchmarks/staleness.py build/pcollsim

These are tables of docs/evidence/validation.md. A pair of figures is "measured / simulated".
benchmarks/data/README.md describes the runs.
"""
from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import mean

from accuracy import DATA, Keys, Row, argument_parser, print_table, read, run

STEPS = 66
SYNC_PERIOD = 33  # The library's solo blocks after 32 partial rounds.
POLLING = {"notice": "250us", "call": "500us"}  # Half a sleep and one sleep of its polling loops.
LOST = "-1"
Call = tuple[int, int]  # The rank and the step.
Calls = dict[Call, Row]


def by_call(rows: list[Row]) -> Calls:
    return {(int(row["rank"]), int(row["step"])): row for row in rows}


class Job:
    """One measured run."""

    def __init__(self, path: Path) -> None:
        self.name = path.stem
        self.kind, self.late, self.workload, ranks = self.name.split("-")
        self.ranks = int(ranks)
        self.round_s = 0.04 if self.workload == "long" else 0
        self.calls = by_call(read(path))
        self.compute_s = {call: float(row["seconds"]) for call, row in self.calls.items()}
        self.initiators = {step: rank for (rank, step), row in self.calls.items()
                           if row["drawn"] == "1"}
        self.arrive_s: dict[Call, float] = {}
        clocks = [0.0] * self.ranks
        for (rank, step), row in sorted(self.calls.items()):
            self.arrive_s[rank, step] = clocks[rank] + self.compute_s[rank, step]
            clocks[rank] = self.arrive_s[rank, step] + 1e-6 * int(row["call_us"])
        self.end_s = max(clocks)

    def simulate(self, program: str, compute_s: Mapping[Call, float], *, matched: bool = True,
                 costs: Keys = {}, options: Sequence[str] = ()) -> Calls:
        """A matched run has the library's rule and schedule; any other has the kind's defaults."""
        collective = {"kind": self.kind, "elements": self.ranks * STEPS}
        scenario = {"ranks": self.ranks, "steps": STEPS, "warmup": 0, "collective": collective,
                    "workload": {"compute": {"distribution": "trace", "file": "trace.csv"}},
                    "costs": dict(costs, round=f"{self.round_s}s")}
        files = {"trace.csv": ["rank,step,seconds"] + [
            f"{rank},{step},{time:.6f}" for (rank, step), time in sorted(compute_s.items())]}
        if matched:
            scenario["platform"] = {"model": "flat"}
            collective.update(late=self.late, schedule="recursive-doubling")
            if self.kind == "solo":
                collective["sync_period"] = SYNC_PERIOD
            else:
                collective["policy"] = "measured"
                files["initiators.csv"] = ["round,arrivals,ranks"] + [
                    f"{step},1,{rank}" for step, rank in sorted(self.initiators.items())]
                options = ["--policy", "initiators.csv", *options]
        return by_call(run(program, scenario, files, options)["steps"])


def measured_jobs() -> list[Job]:
    return [Job(path) for path in sorted((DATA / "staleness").glob("*.csv"))]


def staleness(calls: Calls) -> list[int]:
    """The staleness of each gradient that was summed."""
    return [int(row["taken_round"]) - step for (_, step), row in calls.items()
            if int(row["taken_round"]) >= 0]


def on_time_percent(calls: Calls) -> float:
    return 100 * staleness(calls).count(0) / len(calls)


def lost_percent(calls: Calls) -> float:
    return 100 * mean(row["taken_round"] == LOST for row in calls.values())


def error(ours: float, measured: float) -> str:
    return f"{100 * (ours / measured - 1):+.1f} %"


def cells(program: str, job: Job) -> list[object]:
    calls = job.simulate(program, job.compute_s, costs=POLLING)
    end_s = max(float(row["return_s"]) for row in calls.values())
    common = [job.kind, job.workload, job.ranks, error(end_s, job.end_s),
              f"{on_time_percent(job.calls):.1f} / {on_time_percent(calls):.1f}"]
    if job.late == "drop":
        return [*common, f"{lost_percent(job.calls):.1f} / {lost_percent(calls):.1f}"]
    measured, ours = staleness(job.calls), staleness(calls)
    defaults = staleness(job.simulate(program, job.compute_s, matched=False))
    return [*common, f"{max(measured)} / {max(ours)}", f"{mean(measured):.2f} / {mean(ours):.2f}",
            error(mean(ours), mean(measured)), error(mean(defaults), mean(measured))]


def main() -> None:
    program = argument_parser(__doc__).parse_args().program
    columns = {"accumulate": ["greatest staleness", "mean staleness", "its error", "with defaults"],
               "drop": ["lost, %"]}
    for late, figures in columns.items():
        print_table(["kind", "workload"], ["ranks", "error of the step", "on time, %", *figures],
                    (cells(program, job) for job in measured_jobs() if job.late == late))


if __name__ == "__main__":
    main()
