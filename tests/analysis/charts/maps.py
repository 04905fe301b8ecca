"""The map, its CSV and the terminal's grids show the speedups of the wide CSV."""
import csv
import random
import re
import unittest
from pathlib import Path

from commands import lognormal, read
from plot_case import PlotCase, write_table

JOB = {"format": 1, "ranks": 4, "steps": 12,
       "collective": {"kind": "solo", "bytes": 64, "sync_period": 4},
       "workload": {"compute": lognormal("10ms", 0.3)}}
KIND, SIGMA, BYTES = "collective.kind", "workload.compute.sigma", "collective.bytes"
KINDS = {KIND: ["solo", "sync"]}


def grids(text):
    """Returns the cells by the title of their grid, their column and their row, from 1."""
    cells = {}
    for grid in text.split("\n\n")[1:-1]:
        title, _, *rows = grid.splitlines()
        for row, line in enumerate(reversed(rows), 1):
            for column, cell in enumerate(re.split(r"  +", line)[1:], 1):
                cells[title.split(" (mean staleness")[0], column, row] = cell
    return cells


class Maps(PlotCase):
    def run_sweep(self, name="sweep", **keys):
        """Returns the finding, and the rows of map.csv if there is one."""
        text = self.pcollsim("sweep", self.write("sweep.yaml", {"scenario": JOB, **keys}),
                             "-o", name)
        self.scripts(name)
        return text, read("plots/map.csv") if Path("plots/map.csv").exists() else None

    def test_all_forms_agree_on_random_sweeps(self):
        axes = {SIGMA: [0.01, 0.1, 0.3, 0.6], BYTES: ["1KiB", "1MB", "8MiB", "64MiB"],
                "ranks": [3, 4, 5, 10], "costs.call": ["1us", "20us", "1ms", "0.002s"]}
        for seed in range(4):
            rng = random.Random(seed)
            x, y = rng.sample(sorted(axes), 2)
            vary = {y: rng.sample(axes[y], 3), KIND: rng.sample(["solo", "sync", "pipe-sgd"], 3),
                    x: rng.sample(axes[x], 4)}
            text, cells = self.run_sweep(f"s{seed}", vary=vary, repeat=1 + seed % 2,
                                         exclude=[{KIND: "solo", x: vary[x][0], y: vary[y][0]}])
            wide = {(row["kind"], row[x], row[y]): row for row in csv.DictReader(
                self.pcollsim("report", f"s{seed}", "--format", "wide").splitlines())}
            printed, drawn = grids(text), self.texts("map")
            for cell in cells:
                row = wide.pop((cell[KIND], cell[x], cell[y]))
                self.assertEqual(cell["speedup"], row["speedup_goodput"])
                self.assertEqual(cell[x], str(axes[x][int(cell["column"]) - 1]))
                low, high = (float(row[f"speedup_goodput_{end}"] or 0) for end in ("low", "high"))
                label = ("({:.2f})" if low <= 1 <= high else "{:.2f}").format(
                    float(cell["speedup"]))
                self.assertEqual(printed.pop((cell[KIND], int(cell["column"]), int(cell["row"]))),
                                 label)
                drawn.remove(label)
            self.assertEqual(({key[0] for key in wide}, list(printed.values())), ({"sync"}, ["-"]))

    def test_only_independent_numbers_with_speedups_give_a_map(self):
        both = {"ranks": [3, 4, 5], SIGMA: [0.1, 0.2, 0.3]}
        for name, keys in {"zipped": {"vary": KINDS, "zip": both}, "alone": {"vary": both},
                           "seeds": {"vary": {**KINDS, "ranks": [3, 4], "seed": [1, 2]}}}.items():
            self.assertIsNone(self.run_sweep(name, **keys)[1], name)
        _, cells = self.run_sweep(vary={**KINDS, "steps": [12, 16], BYTES: [8, 16]},
                                  zip={**both, "name": ["a", "b", "c"]})
        self.assertEqual({cell["panel"] for cell in cells},
                         {"solo, steps = 12", "solo, steps = 16"})
        for cell in cells:
            self.assertEqual((cell["x"], cell["y"]), (cell["ranks"], cell[BYTES]))
        self.assertIn(f"The axes also change {SIGMA}.", " ".join(self.texts("map")))

    def test_a_key_that_does_not_apply_repeats_and_a_default_has_its_place(self):
        _, cells = self.run_sweep(vary={KIND: ["sync", "solo", "quorum"],
                                        "collective.arrivals": ["75%", "50%"],
                                        "collective.max_staleness": [None, 1, 2]})
        for kind, distinct in ("solo", 3), ("quorum", 6):
            own = [cell for cell in cells if cell["panel"] == kind]
            self.assertEqual([(cell["x"], cell["y"]) for cell in own],
                             [(x, y) for y in ("1", "2", "") for x in ("50", "75")])
            self.assertEqual(len({(cell["y"], cell["speedup"]) for cell in own}), distinct)
        self.assertLessEqual({"default", "50%"}, set(self.texts("map")))

    def test_many_panels_keep_the_best_one_and_names_stay_text(self):
        self.run_sweep(vary={**KINDS, "ranks": [3, 4], SIGMA: [0.3, 0.4]})
        names = [f"n{i}" for i in range(13)] + ["=`touch made` @out <b>_1"]
        rows = [{**row, "name": name, "run_id": f"{i:02}{row['run_id'][2:]}"}
                for i, name in enumerate(names) for row in read("sweep/results.csv")]
        best, voided = [row for row in rows if row["kind"] == "solo"][-2:]
        best["throughput_job"], voided["caveats"] = 1000, "diverged"
        write_table(rows)
        self.scripts("table.csv")
        cells = read("plots/map.csv")
        self.assertEqual(len(cells), 14 * 4)
        self.assertEqual([cell["label"] for cell in cells if cell["state"] == "voided"], ["?"])
        self.assertFalse([text for cell in cells for text in cell.values() if text[:1] == "="])
        self.gnuplot("-e", "formats='svg'", "plots/map.gp")
        for text in "12 of 14 panels", "`touch made`", "&lt;b>_1":
            self.assertIn(text, Path("plots/map.svg").read_text("utf-8"))
        self.assertEqual(list(Path().rglob("made")), [])
        text = self.pcollsim("report", "table.csv")
        self.assertIn("12 of 14 grids are shown", text)
        self.assertEqual(grids(text)[f"solo, {names[-1]}", 2, 2], "?")

    def test_the_page_opens_with_the_map(self):
        _, cells = self.run_sweep(vary={**KINDS, "ranks": [3, 4],
                                        BYTES: {"from": "1KiB", "to": "4KiB", "factor": 2}},
                                  exclude=[{BYTES: "2KiB", "ranks": 3}])
        self.assertEqual(len(cells), 5)
        page = self.pcollsim("report", "sweep", "--format", "html")
        self.assertEqual(re.search(r'<table|<img alt="Plot: \w+', page)[0], '<img alt="Plot: Map')


unittest.main()
