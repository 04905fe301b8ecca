#!/usr/bin/env python3
"""Prints the errors of the network models against measured MPI times and a packet simulator.

    benchmarks/networks.py build/pcollsim

These are tables of docs/evidence/network-models.md. benchmarks/data/README.md has the sources.
"""
from collections import defaultdict
from statistics import median
from typing import NamedTuple

from accuracy import DATA, Keys, Row, argument_parser, print_table, read, run


class Machine(NamedTuple):
    title: str
    preset: str
    reduce_ns: float | None = None  # It was fitted to the machine's rows in machines.csv.
    adaptive: bool = False


MACHINES = {
    "ABCI-A": Machine("ABCI, nodes A", "hdr-fat-tree", 0.3),
    "ABCI-V": Machine("ABCI, nodes V", "edr-fat-tree", 0.7),
    "AlaSKA": Machine("AlaSKA", "edr-fat-tree", 1.4),
    "CSD3": Machine("CSD3", "edr-fat-tree", 1.2),
    "Leonardo": Machine("Leonardo", "hdr-fat-tree", adaptive=True),
    "ARCHER": Machine("ARCHER", "cray-xc", 0.5),
    "ARCHER2": Machine("ARCHER2", "archer2-like", 1.0),
    "LUMI": Machine("LUMI-G, whose latency is fitted too", "lumi-like", 0.4),
    "Athena": Machine("Athena", "edr-fat-tree"),
    "Fulhame": Machine("Fulhame", "edr-fat-tree"),
}
LARGE_BYTES = 1 << 20
# The routings of the packet simulator, and ours that stand for them.
ROUTINGS = {"d-mod-k": "static", "adaptive per packet": "adaptive"}


def error(ours: float, reference: str) -> float:
    return 100 * abs(ours / float(reference) - 1)


def ninetieth(errors: list[float]) -> float:
    """The 90th percentile, by nearest rank."""
    return sorted(errors)[(9 * len(errors) - 1) // 10]


def spread(errors: list[float]) -> str:
    return f"{median(errors):.0f} / {ninetieth(errors):.0f}"


def collective(row: Row, schedule: str) -> Keys:
    return {"kind": "sync", "bytes": int(row["bytes"]), "schedule": schedule, "in_place": True}


def round_end_s(tables: dict[str, list[Row]]) -> float:
    return max(float(row["end_s"]) for row in tables["rounds"])


def measurements(test: str) -> dict[Machine, list[Row]]:
    rows = [row for row in read(DATA / "machines.csv") if row["test"] == test]
    return {machine: own for name, machine in MACHINES.items()
            if (own := [row for row in rows if row["machine"] == name])}


def platform(row: Row) -> Keys:
    machine = MACHINES[row["machine"]]
    routing = {"routing": "adaptive"} if machine.adaptive else {}
    return {"preset": machine.preset, "ranks_per_node": int(row["ranks_per_node"]), **routing}


def allreduce_error(program: str, row: Row, costs: Keys) -> float:
    schedule = "auto" if row["algorithm"] == "default" else row["algorithm"]
    [summary] = run(program, {
        "ranks": int(row["nodes"]) * int(row["ranks_per_node"]), "steps": 1, "warmup": 0,
        "platform": platform(row), "collective": collective(row, schedule), "costs": costs,
        "output": {"trace": "summary"}})["summary"]
    column = "sim_time_s" if "slowest" in row["statistic"] else "latency_mean_s"
    return error(1e6 * float(summary[column]), row["time_us"])


def allreduce_cells(program: str, machine: Machine, rows: list[Row]) -> list[object]:
    def errors(chosen: list[Row], **costs: str) -> str:
        return spread([allreduce_error(program, row, costs) for row in chosen])

    on_node = sorted({row["ranks_per_node"] for row in rows}, key=int)
    small = [row for row in rows if int(row["bytes"]) < LARGE_BYTES]
    large = [row for row in rows if row not in small]
    cost = machine.reduce_ns
    fit = (f"{cost} ns", errors(rows, reduce=f"{cost}ns")) if cost else ("", "")
    return [machine.title, f"`{machine.preset}`" + (", adaptive" if machine.adaptive else ""),
            ", ".join(on_node), len(small), errors(small, preset="default"), len(large),
            errors(large, preset="default"), *fit]


def print_allreduces(program: str) -> None:
    print_table(["machine", "`platform`"],
                ["ranks per node", "times below 1 MiB", "error", "times from 1 MiB", "error",
                 "fitted `costs.reduce`", "error of all with it"],
                (allreduce_cells(program, machine, rows)
                 for machine, rows in measurements("allreduce").items()))


def ping_pong_error(program: str, row: Row) -> float:
    """Without host costs and a node limit, an exchange takes half a round trip."""
    tables = run(program, {
        "ranks": 2, "steps": 1, "platform": dict(platform(row), node_bandwidth="none"),
        "collective": collective(row, "recursive-doubling"), "costs": {"preset": "ideal"}})
    return error(1e6 * round_end_s(tables), row["time_us"])


def print_ping_pongs(program: str) -> None:
    print_table(["machine", "`platform`"], ["nodes", "times", "error of a ping-pong"],
                ([machine.title, f"`{machine.preset}`", rows[0]["nodes"], len(rows),
                  spread([ping_pong_error(program, row) for row in rows])]
                 for machine, rows in measurements("pingpong").items()))


def run_on_tree(program: str, row: Row, **keys: object) -> dict[str, list[Row]]:
    tree = {"model": "fat-tree", "links": row["links"], "routing": ROUTINGS[row["routing"]],
            "leaf_hosts": int(row["leaf_hosts"]), "taper": int(row["taper"])}
    if row["hosts"]:
        keys["placement"], tree["placement_file"] = "file", "hosts"
    keys.update({key: int(row[key]) for key in ("ranks", "steps", "seed")}, platform=tree)
    return run(program, keys, {"hosts": [f"node-{host}" for host in row["hosts"].split()]})


def round_error(program: str, row: Row) -> float:
    tables = run_on_tree(program, row, collective=collective(row, row["schedule"]),
                         costs={"preset": "ideal"})
    return error(round_end_s(tables), row["reference"])


def throughput(program: str, row: Row) -> float:
    distribution, _, time, _, sigma = row["compute"].split()
    compute = {"distribution": distribution, "median": time, "sigma": float(sigma)}
    keys = {**collective(row, row["schedule"]), "kind": row["kind"], "sync_period": 16}
    [summary] = run_on_tree(program, row, collective=keys, workload={"compute": compute})["summary"]
    return float(summary["throughput_steps_per_s"])


def gain_errors(program: str, rows: list[Row]) -> list[float]:
    """The errors of the gains over sync, in percentage points."""
    jobs: dict[tuple[str, ...], dict[str, tuple[float, float]]] = defaultdict(dict)
    for row in rows:
        job = jobs[row["taper"], row["placement"], row["bytes"]]
        job[row["kind"]] = throughput(program, row), float(row["reference"])
    errors = []
    for job in jobs.values():
        our_sync, their_sync = job.pop("sync")
        errors += [100 * abs(ours / our_sync - theirs / their_sync)
                   for ours, theirs in job.values()]
    return errors


def packet_cells(program: str, routing: str) -> list[object]:
    rows = [row for row in read(DATA / "packets.csv") if row["routing"] == routing]
    rounds = [row for row in rows if row["quantity"] == "round_end_s"]
    rings = [round_error(program, row) for row in rounds if row["schedule"] == "ring"]
    others = [round_error(program, row) for row in rounds if row["schedule"] != "ring"]
    gains = gain_errors(program, [row for row in rows if row not in rounds])
    return [f"`{ROUTINGS[routing]}`", routing, len(rounds), f"{median(rings + others):.1f} %",
            f"{ninetieth(others):.1f} %", f"{max(rings):.0f} %", len(gains),
            f"{max(gains):.1f} points"]


def print_packets(program: str) -> None:
    print_table(["`routing`", "in htsim"],
                ["rounds", "median", "90th percentile without rings", "worst ring", "gains",
                 "worst gain"],
                (packet_cells(program, routing) for routing in ROUTINGS))


def main() -> None:
    tables = {"allreduces": print_allreduces, "ping-pongs": print_ping_pongs,
              "packets": print_packets}
    parser = argument_parser(__doc__)
    parser.add_argument("--table", choices=tables, help="print only this table")
    arguments = parser.parse_args()
    for name in [arguments.table] if arguments.table else tables:
        tables[name](arguments.program)


if __name__ == "__main__":
    main()
