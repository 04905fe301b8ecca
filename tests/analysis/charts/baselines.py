"""A plot shows a speedup only where its baseline ran, and a map needs only ordered axes."""
import random
import unittest

from commands import lognormal, read
from plot_case import PlotCase

JOB = {"ranks": 4, "steps": 12, "platform": "flat",
       "collective": {"kind": "sync", "bytes": "64MiB", "overlap": True},
       "workload": {"compute": lognormal("10ms", 0.3)}}
KIND, SIGMA, BUCKETS = "collective.kind", "workload.compute.sigma", "collective.buckets"
KINDS = {KIND: ["sync", "solo", "pipe-sgd"]}


class Baselines(PlotCase):
    def cells(self, vary, name="sweep", **keys):
        self.sweep({**JOB, **keys}, vary, name=name)
        self.scripts(name)
        return read("plots/map.csv")

    def test_each_cell_is_the_quotient_of_its_row_and_its_baseline(self):
        long_axes = {BUCKETS: [1, 2, 8], "collective.every": [2, 3, None],
                     "collective.max_staleness": [1, 2, 3],
                     "collective.bucket_bytes": ["8MiB", "16MiB", None]}
        short_axes = {SIGMA: [0.1, 0.5], "ranks": [3, 4], "costs.call": ["1us", "1ms"],
                      "collective.sync_period": [2, 4]}
        for seed, x in enumerate([*long_axes] * 2):
            rng = random.Random(seed)
            y = rng.choice(sorted(short_axes))
            axes = [*KINDS.items(), (x, long_axes[x]), (y, short_axes[y])]
            vary = {key: rng.sample(values, len(values)) for key, values in rng.sample(axes, 3)}
            cells = self.cells(vary, f"s{seed}")
            rows = self.groups("goodput", f"s{seed}")

            def goodput(kind, place):
                own = [row for row in rows if row["kind"] == kind]
                [row] = [row for row in own if all(
                    row[key] == str(value or "") or not any(other[key] for other in own)
                    for key, value in place.items())]
                return float(row["value"])

            with self.subTest(vary):
                self.assertEqual({cell["panel"] for cell in cells}, {"solo", "pipe-sgd"})
                for cell in cells:
                    across, up = (x, y) if len({c["column"] for c in cells}) == 3 else (y, x)
                    values = {**long_axes, **short_axes}
                    place = {across: values[across][int(cell["column"]) - 1],
                             up: values[up][int(cell["row"]) - 1]}
                    self.assert_near(cell["speedup"],
                                     goodput(cell[KIND], place) / goodput("sync", place), 1e-6)

    def test_a_speedup_is_a_level_line_only_over_one_baseline(self):
        for key, x in (BUCKETS, "1"), ("collective.max_staleness", ""):
            self.sweep(JOB, {**KINDS, key: [4, 1]}, name=key)
            self.scripts(key)
            for plot, expected in ("speedup-goodput", x), ("step-time", ""):
                self.assertEqual([point["x"] for point in read(f"plots/{plot}.csv")
                                  if point[KIND] == "pipe-sgd"], [expected])

    def test_a_network_without_a_taper_repeats_along_it(self):
        cells = self.cells({KIND: ["sync", "solo"], "platform.preset": ["cray-xc", "edr-fat-tree"],
                            "platform.taper": [2, 4], SIGMA: [0.1, 0.5]}, platform={})
        self.assertEqual([cell["x"] for cell in cells], ["2", "4"] * 4)

    def test_an_axis_may_mix_units(self):
        for key, values in {"collective.arrivals": ["1", "50%", "75%"],
                            "workload.backward_share": ["0.1", "50%", "0.9"],
                            "platform.node_bandwidth": ["10Gbps", "2GBps", "none"]}.items():
            cells = self.cells({KIND: ["sync", "quorum"], key: values[::-1], SIGMA: [0.1, 0.5]},
                               key, collective={**JOB["collective"], "kind": "quorum",
                                                "arrivals": 2, "buckets": 2})
            self.assertEqual([(cell[key], cell["x"]) for cell in cells],
                             [(value, "") for value in values] * 2)
        self.assertLessEqual(set(values), set(self.texts("map")))


unittest.main()
