"""Properties of reports, on random sweeps. PCS_VERDICTS_CASES sets the number of cases for each
property, and PCS_VERDICTS_SEED the first."""
import csv
import os
import random
import re
import shutil
import tempfile
import unittest
from pathlib import Path

from commands import Case, first_paragraph, one_line, read
from studies import buckets, partial_rule, random_study, random_workload, shuffled, some

FIRST = int(os.environ.get("PCS_VERDICTS_SEED", 1))
CASES = int(os.environ.get("PCS_VERDICTS_CASES", 24)) // (8 if "PCS_QUICK" in os.environ else 1)


def headline(text):
    return re.match(r".*?\.(?= [A-Z]|$)", first_paragraph(text))[0]


def without_choices(text):
    return re.sub(r" \((?!speedup)[^)]*\)", "", text)


def table(text):
    header, *rows = (re.split("  +", line) for line in text.split("\n\n")[1].splitlines())
    return [dict(zip(header, row)) for row in rows]


class Property(Case):
    def for_all(self, check):
        home = os.getcwd()
        for seed in range(FIRST, FIRST + CASES):
            with self.subTest(seed=seed), tempfile.TemporaryDirectory(dir=home) as directory:
                os.chdir(directory)
                check(random.Random(seed))

    def run_file(self, keys, folder, *options):
        return self.pcollsim("sweep", self.write("file.yaml", keys), "-o", folder, "-j1", *options)

    def wide(self, *operands):
        text = self.pcollsim("report", *operands, "--format=wide")
        return list(csv.DictReader(text.splitlines()))


class Forms(Property):
    maxDiff = None

    def figures(self, *operands):
        """Only a run's traces give it an interval of its own."""
        return sorted(
            [row["kind"], row["runs"]]
            + [row[name + end] and f"{float(row[name + end]):.9g}" for name in row
               if name + "_low" in row for end in ("", "_low", "_high")
               if not end or row["runs"] != "1"] + [row["caveats"]]
            for row in self.wide(*operands))

    def outcome(self, *operands):
        """The names of settings follow the sweep file, so they are left out."""
        text = re.sub(r"\((?!1\s)(\d+)\sof", r"applies to \1", self.pcollsim("report", *operands))
        return (re.split(": least with|, by the setting", without_choices(headline(text)))[0],
                re.findall(r"Caveat \([\w-]+\)|Note: \w+ \w+|applies to \d+", one_line(text)),
                self.figures(*operands))

    def check(self, rng):
        study = random_study(rng)
        if any(rule["kind"] == "drop-compute" for rule in study.axes["collective"]):
            study.base["workload"]["compute_parts"] = 12  # Otherwise, only its half gets them.
        printed = self.run_file(study.file(), "plain", "--keep-runs")
        self.assertEqual(*(re.split("More:| are shown", text)[0]
                           for text in (printed, self.pcollsim("report", "plain"))))
        expected = self.outcome("plain")
        self.assertEqual(self.outcome(*shuffled(rng, Path("plain/runs").iterdir())), expected)

        header, *rows = Path("plain/results.csv").read_text().splitlines(keepends=True)
        Path("plain/results.csv").write_text("".join([header, *shuffled(rng, rows)]))
        self.assertEqual(self.outcome("plain"), expected)

        self.run_file(study.zipped(), "zipped")
        self.assertEqual(self.outcome("zipped"), expected)
        for folder in "plain", "zipped":  # Some caveats need the scenario, which a copy lacks.
            shutil.copy(f"{folder}/results.csv", "copy.csv")
            self.assertEqual([row[:-1] for row in self.figures("copy.csv")],
                             [row[:-1] for row in expected[2]])

        for half, folder in zip(study.halves(rng), "ab"):
            self.run_file(half.reordered(rng).file(), folder)
        self.assertEqual(self.outcome(*shuffled(rng, "ab")), expected)
        self.run_file(study.reordered(rng).file(), "a")
        self.assertEqual(self.outcome("a"), expected)

    def test_neither_order_nor_form_changes_a_report(self):
        self.for_all(self.check)


def goodput(runs):
    times = [float(run["step_time_s"]) for run in runs]
    return sum(float(run["goodput"]) * time for run, time in zip(runs, times)) / sum(times)


def find_partners(setting, settings, kind):
    def job(one):
        return {**one, "collective": one["collective"].get("bytes")}

    partners = [number for number, other in enumerate(settings)
                if other["collective"]["kind"] == kind and job(other) == job(setting)]
    own = {"overlap": setting["collective"]["kind"] == "dense-ovlp", **setting["collective"]}
    for key, default in ("buckets", 1), ("overlap", False):
        partners = [number for number in partners if own.get(key, default)
                    == settings[number]["collective"].get(key, default)] or partners
    return partners


class Verdicts(Property):
    def check_speedups(self, study, rows, baseline):
        settings, runs = study.settings(), read("sweep/results.csv")
        if any(run.get("target_missed") == "0" and not run["goodput"] for run in runs):
            return  # A run has reached its target during the warm-up.
        for number, setting in enumerate(settings):
            row = rows[f"s{number}"]
            self.assert_near(row["goodput"],
                             goodput([run for run in runs if run["name"] == row["name"]]), 1e-9)
            if not baseline or row["kind"] == baseline:
                continue
            if "unequal-work" not in row["caveats"]:
                self.assertEqual("no-baseline" in row["caveats"], not row["speedup_goodput"])
            if row["kind"] == "parameter-server" and {"steps", "warmup"} & set(study.axes):
                continue  # Its partner is the one with equal gradients: see tests/kinds/servers.
            partners = [f"s{partner}" for partner in find_partners(setting, settings, baseline)]
            others = {float(rows[name]["goodput"]) for name in partners}
            draws = {run["compute_draws"] for run in runs
                     if run["name"] in (row["name"], *partners)}
            if len(others) == len(draws) == 1:
                self.assert_near(row["speedup_goodput"], float(row["goodput"]) / others.pop(), 1e-9)
            else:
                self.assertEqual(row["speedup_goodput"], "")

    def speedups(self, text, rows, baseline):
        """Returns the kind, the cell, the value and the interval of each row but the baselines."""
        metric = ("speedup_time_to_target" if "time to the target loss" in table(text)[0] else
                  "speedup_latency" if "latency speedup" in table(text)[0] else "speedup_goodput")
        found = []
        for cells in table(text):
            label = next(iter(cells.values())).split(", ")
            row = rows.get(label[-1]) or next(r for r in rows.values() if r["kind"] == label[0])
            cell = next((cells[name] for name in cells if "speedup" in name), "-")
            figures = [float(row[metric + end] or "nan") for end in ("", "_low", "_high")]
            if cell[0].isdigit():
                self.assertAlmostEqual(float(cell.rstrip("*")), figures[0],
                                       delta=0.0051 * max(1, figures[0]))
            if row["kind"] != baseline:
                found.append((row["kind"], cell, *figures))
        return found

    def check_gain(self, said, best, known):
        own = [row for row in known if row[0] in said.split(";")[0].split()]
        greatest = max(value for _, _, value, low, _ in own if not low <= 1)
        self.assertTrue(said.startswith("Overall") or 1.02 * greatest >= best)
        number, unit = re.search(r"([\d.]+) (%|times) (?:more|faster|as)", said).groups()
        self.assert_near(number, greatest if unit == "times" else 100 * (greatest - 1), 0.05)
        losses = [value for _, _, value, _, high in own
                  if value <= 0.95 or value < 0.995 and not high >= 1]
        self.assertEqual("loses" in said, bool(losses))
        if losses:
            self.assertIn(f" {100 * (1 - min(losses)):.0f} % in {len(losses)} of {len(own)}", said)
        self.assertEqual("compares" in said, any("*" in row[1] for row in own))

    def check(self, rng):
        study = random_study(rng)
        self.run_file(study.zipped(), "sweep")
        rows = {row["name"]: row for row in self.wide("sweep")}
        kinds = {row["kind"] for row in rows.values()}
        baseline = next((kind for kind in ("sync", "dense") if kind in kinds), None)
        self.check_speedups(study, rows, baseline)
        text = self.pcollsim("report", "sweep", "--detail")
        said = headline(text)
        if not baseline:
            self.assertRegex(said, "^The |^Goodput is")
            return
        others = self.speedups(text, rows, baseline)
        if len(kinds) < len(study.axes["collective"]) or "fastest-rank" in text:
            return  # The headline then leaves out some rows; see ranking.py.
        if " leads in " in said:
            said = headline(first_paragraph(text)[len(said):])
        known = [row for row in others if row[1][0].isdigit()]
        best = max((value for _, _, value, low, _ in known if not low <= 1), default=0)
        if best >= 1.05:
            self.check_gain(said, best, known)
        elif len(known) < len(others) or any(high >= 1.05 for *_, high in known):
            self.assertRegex(said, "^Cannot tell")
        else:
            self.assertRegex(said, f"^Keep {baseline}")
            is_short = any("short-run" in row["caveats"] for row in rows.values()
                           if row["kind"] != baseline)
            self.assertEqual("in these" in said, study.seeds == 1 or is_short)

    def test_speedups_follow_from_goodputs_and_the_headline_from_the_table(self):
        self.for_all(self.check)


def random_job(rng, sizes):
    return {"ranks": rng.choice(sizes), "steps": rng.choice([16, 40, 64]),
            "seed": rng.randrange(1000), "warmup": rng.choice([0, 1, 5]),
            "workload": {"compute": random_workload(rng)}}


class Identities(Property):
    def check_waiting(self, rng):
        job = random_job(rng, [4, 8, 16])
        rules = [{"kind": "quorum", "arrivals": "100%", **some(rng, next_step=["newest"])},
                 {"kind": "backup-workers", "arrivals": job["ranks"]},
                 {"kind": "solo", "sync_period": 1}, {"kind": "majority", "max_staleness": 0},
                 {"kind": "solo", "grace": "1000s"}, {"kind": "local-sgd", "every": 1},
                 {"kind": "dense-ovlp", "buckets": 2}, {"kind": "dense"},
                 {"kind": "wagma", "group": 2, "sync_period": 1},
                 {"kind": "hierarchical-sgd", "levels": "1xall"},
                 {"kind": "parameter-server", "arrivals": "100%"}]
        self.sweep(job, {"collective": [{**rule, "bytes": 64}
                                        for rule in [{"kind": "sync"}, *rng.sample(rules, 4)]]},
                   repeat=rng.choice([1, 3]))
        for row in self.wide("sweep"):
            self.assertAlmostEqual(float(row["speedup_goodput"]), 1, delta=0.01, msg=row)

    def test_waiting_for_all_gains_nothing(self):
        self.for_all(self.check_waiting)

    def check_machines(self, rng):
        job = random_job(rng, [4, 8, 12])
        gradient = {"bytes": rng.choice([64, "1MiB"]), **buckets(rng)}
        job["workload"].update(some(rng, skip_times=[True]))
        rules = [{"kind": "sync"}, partial_rule(rng), {"kind": "backup-workers", "arrivals": 2}]
        for machine in "built-in", "rounds":
            self.sweep(job, {"collective": [{**rule, **gradient} for rule in rules]},
                       "--machine", machine, name=machine, repeat=2)
        for exact, fast in list(zip(self.wide("built-in"), self.wide("rounds"), strict=True))[1:]:
            # After skipped steps, one close call can move the start of a short run's window.
            if re.search("approximate|lost-work.*short-run", fast["caveats"]):
                continue
            for metric, limit in ("speedup_goodput", 0.036), ("on_time_share", 0.02):
                self.assertAlmostEqual(float(fast[metric]), float(exact[metric]), delta=limit,
                                       msg=(fast["collective"], fast["caveats"], job))

    def test_rounds_has_its_documented_error_or_a_caveat(self):
        """The limits are those of docs/reference/machines.md."""
        self.for_all(self.check_machines)


if __name__ == "__main__":
    unittest.main()
