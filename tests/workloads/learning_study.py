"""The script of the learning study, on curves whose crossings are known and on a real sweep."""
import subprocess
import sys
import unittest
from pathlib import Path

from commands import SOURCE, Case, read

SCRIPT = SOURCE / "workloads/studies/learning.py"


def script(*arguments):
    return subprocess.run([sys.executable, "-B", SCRIPT, *arguments], text=True,
                          capture_output=True)


def write_sweep(methods):
    """Takes {name: {rate: [the milliseconds until the loss is 1, or None, for each seed]}}."""
    lines = ["workload.id,network,name,train.rate,seed,run_id,kind,ranks,collective.arrivals"]
    for name, grid in methods.items():
        for rate, times in grid.items():
            for seed, ms in enumerate(times):
                run = Path("sweep/runs", f"{name}-{rate}-{seed}")
                run.mkdir(parents=True, exist_ok=True)
                rows = f"7,{ms / 2000},10\n23,{3 * ms / 2000},0.1\n" if ms else "7,1,10\n23,2,inf\n"
                (run / "training.csv").write_text("step,time_s,loss\n" + rows)
                lines.append(f"job,net,{name},{rate},{seed},{run.name},{name},8,2")
    Path("sweep/results.csv").write_text("\n".join(lines) + "\n")


def inner(*times):
    return {1: [900] * len(times), 2: times, 3: [None] * len(times)}


class LearningStudy(Case):
    def table(self, target="1"):
        """Returns the rate, steps, time and speedup of each method."""
        result = script("sweep", target)
        self.assertEqual(result.returncode, 0, result.stderr)
        rows = [[cell.strip() for cell in line.split("|")[2:-1]]
                for line in result.stdout.splitlines()[2:]]
        return {row[0]: row[1:] for row in rows}

    def assert_refused(self, message, *arguments):
        result = script(*(arguments or ("sweep", "1")))
        self.assertEqual((result.returncode, result.stdout), (2, ""), result.stderr)
        self.assertIn(message, result.stderr)

    def test_crossings_are_interpolated_and_paired_by_seed(self):
        write_sweep({"sync": inner(20, 40, 60), "parameter-server": inner(10, 20, 30)})
        self.assertEqual(self.table(), {
            "sync": ["2", "16", "40.0 ± 20.0", ""],
            "parameter-server": ["2", "4", "**20.0 ± 10.0**", "2.00 (2.00 to 2.00)"]})

    def test_close_methods_are_both_bold(self):
        write_sweep({"sync": inner(10, 20, 40), "solo": inner(20, 20, 20),
                     "gossip": inner(19, 22, 25)})
        table = self.table()
        self.assertEqual(table["sync"][2], "**23.3 ± 15.3**")
        self.assertEqual(table["gossip"][2], "**22.0 ± 3.0**")
        # The ratio is 7/6, the deviations are -4/7, -1/7 and 5/7, and exp(4.303 / sqrt 7) is 5.085.
        self.assertEqual(table["solo"][2:], ["**20.0 ± 0.0**", "1.17 (0.23 to 5.93)"])

    def test_a_lucky_seed_does_not_choose_its_rate(self):
        write_sweep({"sync": {1: [900] * 3, 2: [20, 20, 20], 3: [1, 21, 21], 4: [None] * 3}})
        self.assertEqual(self.table()["sync"][:3], ["2/3", "16", "**20.7 ± 0.6**"])

    def test_misses_and_edges_are_shown(self):
        write_sweep({"sync": {1: [30, 30], 2: [20, 20], 3: [10, 10]},
                     "solo": {1: [None, None], 2: [1, None], 3: [None, None]}})
        self.assertEqual(self.table(), {
            "sync": ["3 (edge of the grid)", "16", "**10.0 ± 0.0**", ""],
            "solo": ["", "", "missed in 2 of 2 seeds", ""]})

    def test_bad_input_is_refused(self):
        self.assert_refused("results.csv")
        for target in "0", "nan", "low":
            self.assert_refused("usage", "sweep", target)
        write_sweep({"sync": inner(1, 2), "solo": inner(1, 2, 3)})
        self.assert_refused("3 of 18 combinations are missing")
        write_sweep({"solo": inner(1, 2)})
        self.assert_refused("no run has the name sync")
        write_sweep({"sync": inner(1)})
        self.assert_refused("one seed")
        write_sweep({"sync": inner(1, 2)})
        self.assert_refused("training.csv:2: the first loss is already", "sweep", "10")
        results = Path("sweep/results.csv")
        lines = results.read_text().splitlines(keepends=True)
        results.write_text("".join(lines + lines[-1:]))
        self.assert_refused("results.csv:8: a second run")
        results.write_text("".join(lines).replace("train.rate", "rate"))
        self.assert_refused("results.csv:1: no column train.rate")

    def test_a_server_that_waits_for_all_needs_the_steps_of_sync(self):
        self.pcollsim("sweep", self.write("sweep.yaml", {
            "scenario": {"format": 1, "ranks": 4, "steps": 40, "collective": {"kind": "sync"},
                         "train": {"model": "hyperplane", "dimensions": 16, "points": 256,
                                   "batch": 16, "eval_points": 64, "eval_every": 1},
                         "workload": {"compute": {"distribution": "constant", "value": "1ms"}},
                         "output": {"trace": "rounds"}},
            "vary": {"workload.id": ["even"], "train.rate": [0.05]},
            "zip": {"name": ["sync", "server"], "collective.kind": ["sync", "parameter-server"],
                    "collective.arrivals": [None, 4]},
            "repeat": 2}), "-o", "sweep")
        first = [next(int(row["step"]) + 1 for row in read(path) if float(row["loss"]) <= 3)
                 for path in Path("sweep/runs").glob("*/training.csv")]
        table = self.table("3")
        self.assertEqual(table["server"][1], table["sync"][1])
        self.assertAlmostEqual(int(table["sync"][1]), sum(first) / 4 - 0.5, delta=1)


if __name__ == "__main__":
    unittest.main()
