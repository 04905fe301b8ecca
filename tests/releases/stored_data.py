"""Results, sweeps and recordings of earlier releases stay usable, and keep their figures.

Each directory here holds files as one release wrote them. README.md says what each one stands for.
The cases find them by their files, so only a fixture with a peculiarity needs a line below.
"""
import csv
import hashlib
import os
import re
import shutil
import subprocess
import unittest
from pathlib import Path
from statistics import mean

import commands
from commands import PCOLLSIM, SOURCE, one_line, read
from edited_results import edit, rewrite

# The runs of this release have today's model, so they are neither noted as older nor repeated.
CURRENT = "2.1.0"

# These fixtures lie beside the tests of their own migration.
BORROWED = {"1.5.0/own-copies": "run/store/host_files/release-1.5.0",
            "1.6.0/quoted-cells": "sweep/quoted_cells"}
QUOTED_DATA = {"calm.csv": "value\n9\n10\n11\n", "büsy.csv": "value\n5\n25\n8\n"}

# What a run had, although its scenario.yaml does not say so. None stands for no such key.
UNSTATED = {
    "0.1.0/results/quorum": {"collective.candidates": None, "collective.trigger": None,
                             "collective.drawn": "2", "collective.arrivals": "2"},
    "1.1.0/results/own-step": {"collective.next_step": "own", "costs.round": "0s"},
    "1.1.0/results/gradients": {"collective.average": "gradients", "costs.round": "0s"},
    "1.1.0/results/no-limit": {"workload.compute_limit": "0s"},
    # Its ranks read the stored file, so they had the defaults of the kind and of the preset.
    "1.1.0/results/own-step-smpi": {"collective.next_step": "newest", "costs.round": "1e-05s"},
    "1.6.0/lost-keys": {"platform.slow_hosts": "1", "platform.slow_factor": "3"},
}
# Its release stored the time of stopping. In training.csv, step 11 is the first below the target.
CORRECTED = {"1.2.0/results/target": {"time_to_target_s": "1.3539417455193672"}}
NEEDS_POLICY, NEEDS_SMPIRUN = "1.3.0/results/policy", "1.3.0/results/options"

# A sweep folder without sweep.yaml needs its original command.
COMMANDS = {
    **{f"{release}/sweep-{state}": [f"{release}/sweeps/kinds.yaml"]
       for release in ("0.1.0", "1.0.0", "1.1.0") for state in ("finished", "half")},
    "1.2.0/sweep-of-1.1.0": ["1.2.0/sweeps/trace.yaml"],
    "1.3.0/sweep-finished": ["1.3.0/sweeps/policy.yaml", "--policy=1.3.0/policies/served.py"],
    "1.4.0/sweep-launched": ["1.4.0/sweeps/launched.yaml", "--machine=smpi"],
}
# These releases stored the scenario of a run only in its result folder.
WITHOUT_SCENARIOS = ("1.0.0", "1.1.0", "1.2.0", "1.3.0")
# These files are no sweep of their own. They complete 0.1.0/sweep-half.
ADDED = "1.7.5/added-to-0.1.0"

# The waits of the vectors of one job add up.
VECTORS = ["1.4.0/recordings/run", "1.4.0/recordings/run-2"]
# The first step of a program's second loop includes the whole first loop, so it is left out.
SECOND_LOOP = "1.5.0/loops/run-2"

SETTINGS = ("name", "seed", "ranks", "kind", "bytes", "steps")
USUAL_FIGURES = {"latency_mean_s", "staleness_mean", "throughput_steps_per_s", "sim_time_s"}


def folders_with(*patterns):
    found = {file.parent for pattern in patterns for file in Path().glob(f"[0-9]*/**/{pattern}")}
    return sorted(str(folder) for folder in found
                  if folder.parent.name != "runs" and folder.parts[0] != CURRENT)


def contents(folder="."):
    return {str(file.relative_to(folder)): file.read_bytes()
            for file in Path(folder).rglob("*") if file.is_file()}


def keys_of(text):
    """Returns the dotted keys of a canonical scenario. Of a path, only the file's name counts."""
    keys, section = {}, ""
    for indent, key, value in re.findall(r"(?m)^( *)(\w+): *(.*?)(?: +#.*)?$", text):
        section = section if indent else "" if value else f"{key}."
        if value:
            value = re.sub(r"\de\+\d+(?=%)", lambda share: f"{float(share[0]):g}", value)
            keys[section + key] = re.sub(r'"[^"]*/', '"', value)
    return keys


def cells(rows, columns):
    """Later releases store a varied value without the quotes that it had in YAML."""
    return [{column: row[column].replace('"', "") for column in columns} for row in rows]


def finished_runs(sweep):
    """Returns the release of each run by its id."""
    runs = {file.parent.name: re.search(r"program: '([\d.]+)", file.read_text())[1]
            for file in Path(sweep).glob("runs/*/manifest.yaml")}
    for file in Path(sweep).glob("rows-*"):
        runs.update(re.findall(r"(?m)^(\w+),([\d.]+)[^,]*,done,", file.read_text()))
    return runs


def whole_table(sweep):
    """Each half sweep has a finished twin."""
    return read(f"{sweep.replace('half', 'finished')}/results.csv")


def stored_rows(sweep):
    return [row for row in whole_table(sweep) if row["run_id"] in finished_runs(sweep)]


def operands(sweep, folder):
    return [*COMMANDS.get(sweep, [folder]), "-o", folder]


class Case(commands.Case):
    """A case works on a copy of all fixtures, and must leave each of their files as it was."""

    maxDiff = None

    def setUp(self):
        super().setUp()
        for release in (SOURCE / "tests/releases").glob("[0-9]*"):
            shutil.copytree(release, release.name)
        for name, source in BORROWED.items():
            shutil.copytree(SOURCE / "tests" / source, name)
        os.mkdir("1.6.0/quoted-cells/my data")
        for name, text in QUOTED_DATA.items():
            self.write_text(f"1.6.0/quoted-cells/my data/{name}", text)
        self.results = folders_with("manifest.yaml")
        self.sweeps = [folder for folder in folders_with("rows-*", "runs") if folder != ADDED]
        self.recordings = folders_with("recording.yaml")
        self.assertLessEqual({*UNSTATED, *CORRECTED, NEEDS_POLICY, NEEDS_SMPIRUN},
                             set(self.results))
        self.assertLessEqual(set(COMMANDS), set(self.sweeps))
        self.before = {release: contents(release) for release in os.listdir()}
        self.copies = []

    def tearDown(self):
        for copy in self.copies:
            shutil.rmtree(copy)
        for release, before in self.before.items():
            changed = {name for name, _ in before.items() ^ contents(release).items()}
            self.assertEqual(changed, set(), release)

    def copy(self, folder):
        """The copy lies beside the folder, so that it finds the same data files."""
        self.copies.append(shutil.copytree(folder, f"{folder}-copy"))
        return self.copies[-1]

    def metrics(self, *arguments):
        return list(csv.DictReader(
            self.pcollsim("report", *arguments, "--format=csv").splitlines()))

    def assert_reports(self, operand, rows):
        """Every stored cell that is a metric must appear with all its digits."""
        reported = {}
        for row in self.metrics(operand):
            if row["run_id"]:
                reported.setdefault(row["run_id"], {})[row["metric"]] = float(row["value"])
        self.assertEqual(set(reported), {row["run_id"] for row in rows})
        for row in rows:
            figures = reported[row["run_id"]]
            common = [name for name in figures if row.get(name)]
            self.assertLessEqual(USUAL_FIGURES, set(common))
            self.assertEqual({name: figures[name] for name in common},
                             {name: float(row[name]) for name in common})


class Results(Case):
    def test_a_report_has_the_stored_figures_and_names_the_release(self):
        for result in self.results:
            with self.subTest(result):
                [row] = read(f"{result}/summary.csv")
                self.assert_reports(result, [{**row, **CORRECTED.get(result, {})}])
                self.assertIn(f"from release {result.split('/')[0]},", one_line(self.errors))

    def rerun(self, result, folder):
        """Returns the folder of the new result."""
        if result == NEEDS_SMPIRUN:
            line = self.pcollsim("run", f"{result}/scenario.yaml", "--dry-run", "-o", folder)
            subprocess.run(["env", "-u", "TMPDIR", "sh", "-c", line], cwd=folder, check=True,
                           capture_output=True)
            return f"{folder}/result"
        # The decisions of a policy can stand for its program.
        policy = [f"--policy={result}/decisions.csv"] * (result == NEEDS_POLICY)
        self.pcollsim("run", f"{result}/scenario.yaml", *policy, "-o", folder)
        return folder

    def test_a_rerun_has_the_stored_scenario(self):
        for number, result in enumerate(self.results):
            with self.subTest(result):
                again = self.rerun(result, f"again-{number}")
                stored = keys_of(Path(result, "scenario.yaml").read_text())
                expected = {"format": "2", "collective.in_place": "false", **stored,
                            **UNSTATED.get(result, {})}
                if stored["collective.kind"] == "oktopk" and "gradients.values" in stored:
                    expected["gradients.lead_in"] = "0"
                if stored["collective.kind"] == "parameter-server":
                    expected["format"] = "1"
                if result == "1.7.5/results/shifted":
                    expected["workload.compute"] = stored["workload.compute"].replace(
                        "}", ", copies: shifted}")
                self.assertEqual(keys_of(Path(again, "scenario.yaml").read_text()),
                                 {key: value for key, value in expected.items() if value})
                self.assertEqual(*(cells(read(f"{folder}/summary.csv"), SETTINGS)
                                   for folder in (again, result)))

    def test_a_report_knows_the_keys_that_only_a_manifest_has(self):
        for result, key, value, other in (
                ("1.1.0/results/launched", "platform.simgrid_options", "smpi/bw-factor:0:0.1", ""),
                ("1.6.0/lost-keys", "platform.slow_factor", "3", "2")):
            with self.subTest(result):
                self.pcollsim("run", result, f'--set={key}="{other}"', "-o", key)
                [old] = read(f"{result}/summary.csv")
                self.assertEqual({row[key] for row in self.metrics(result, key)
                                  if row["run_id"] == old["run_id"]}, {value})

    def test_runs_of_one_id_differ_if_they_lost_different_keys(self):
        result = "1.6.0/lost-keys"
        other = self.copy(result)
        self.assertEqual(self.metrics(result, other), self.metrics(result))
        edit(f"{other}/manifest.yaml", "slow_factor: 3", "slow_factor: 2")
        self.assertEqual({row["platform.slow_factor"] for row in self.metrics(result, other)},
                         {"2", "3"})


class Sweeps(Case):
    def test_a_report_has_the_stored_figures_and_names_the_release(self):
        for sweep in self.sweeps:
            with self.subTest(sweep):
                self.assert_reports(sweep, stored_rows(sweep))
                [release] = set(finished_runs(sweep).values())
                self.assertIn(f"from release {release},", one_line(self.errors))

    def collect(self, sweep, folder):
        done = subprocess.run([PCOLLSIM, "sweep", *operands(sweep, folder), "--collect"],
                              text=True, capture_output=True)
        self.assertEqual(done.returncode, int("half" in sweep), done.stderr)
        self.assertIn("lack their scenarios" if sweep.startswith(WITHOUT_SCENARIOS) else
                      "collecting the runs of an earlier release", done.stderr)
        return read(f"{folder}/results.csv")

    def test_collecting_gives_the_stored_table(self):
        for sweep in self.sweeps:
            with self.subTest(sweep):
                folder, rows = self.copy(sweep), stored_rows(sweep)
                if not sweep.startswith(WITHOUT_SCENARIOS):
                    Path(folder, "results.csv").unlink(missing_ok=True)
                collected = self.collect(sweep, folder)
                if sweep == "1.0.0/sweep-half":  # It has no list of its runs either.
                    self.assert_reports(folder, rows)
                else:
                    self.assertEqual(cells(collected, rows[0]), cells(rows, rows[0]))

    def test_runs_without_scenarios_are_collected_one_by_one(self):
        for sweep in "1.1.0/sweep-finished", "1.2.0/sweep-of-1.1.0", "1.3.0/sweep-finished":
            with self.subTest(sweep):
                folder, rows = self.copy(sweep), stored_rows(sweep)
                Path(folder, "results.csv").unlink()
                collected = self.collect(sweep, folder)
                self.assertCountEqual([row["unrecorded_keys"] for row in collected],
                                      [row["run_id"] for row in rows])
                self.assert_reports(folder, rows)
                self.assertNotIn("unrecorded_keys", self.resume(sweep, folder)[0])

    def test_collecting_finds_the_runs_of_two_releases_in_one_folder(self):
        folder = self.copy("0.1.0/sweep-half")
        shutil.copytree(ADDED, folder, dirs_exist_ok=True,
                        ignore=shutil.ignore_patterns("results.csv"))
        self.pcollsim("sweep", folder, "--collect")
        self.assert_reports(folder, read(f"{ADDED}/results.csv"))

    def test_collecting_takes_no_run_of_another_setting(self):
        for sweep in "1.7.5/sweep-finished", "2.0.0/sweep-finished":
            folder = self.copy(sweep)
            for option in ("--set=workload.delay=5ms", "--set=costs.copy_in=1ns", "--set=seed=7",
                           "--set=workload.compute_parts=2", "--machine=rounds"):
                with self.subTest(sweep=sweep, option=option):
                    done = subprocess.run([PCOLLSIM, "sweep", folder, "--collect", option],
                                          text=True, capture_output=True)
                    self.assertEqual(done.returncode, 1, done.stderr)
                    self.assertIn("4 runs are missing", done.stderr)

    def test_collecting_takes_no_run_on_other_data(self):
        shutil.copytree("1.6.0", "changed")
        [data] = Path("changed").rglob("noisy.csv")
        data.write_text(Path(data.parent, "calm.csv").read_text())
        done = subprocess.run([PCOLLSIM, "sweep", "changed/traces-finished", "--collect"],
                              text=True, capture_output=True)
        self.assertIn("2 runs are missing", done.stderr)

    def test_collecting_finds_the_runs_on_a_renamed_file(self):
        shutil.copytree("1.6.0", "renamed")
        os.rename("renamed/data/noisy.csv", "renamed/data/loud.csv")
        file = Path("renamed/traces-finished/sweep.yaml")
        file.write_text(file.read_text().replace("noisy", "loud"))
        Path(file.parent, "results.csv").unlink()
        self.pcollsim("sweep", file.parent, "--collect")
        self.assertEqual(*(cells(rows, ["run_id"]) for rows in (
            read(file.parent / "results.csv"), whole_table("1.6.0/traces-finished"))))

    def test_an_old_id_gives_its_scenario(self):
        """An id is the start of the SHA-256 of the scenario, as its release has written it."""
        for sweep in self.sweeps:
            with self.subTest(sweep):
                run_id = stored_rows(sweep)[-1]["run_id"]
                command = "sweep", *operands(sweep, sweep), "--scenario", run_id
                if sweep.startswith(WITHOUT_SCENARIOS) and not Path(sweep, "runs", run_id).exists():
                    self.assertIn("whose scenario the folder has stored", self.refused(*command))
                else:
                    text = self.pcollsim(*command)
                    self.assertEqual(hashlib.sha256(text.encode()).hexdigest()[:16], run_id)

    def resume(self, sweep, folder):
        """Returns the new rows, which must have the settings of the old ones."""
        self.pcollsim("sweep", *operands(sweep, folder))
        old, new = whole_table(sweep), read(f"{folder}/results.csv")
        [release] = set(finished_runs(sweep).values())
        self.assertRegex(self.errors, rf"the stored runs are from release {release}, .* repeated")
        self.assertRegex(self.errors, rf"\b{len(old)} runs?, {len(old)} to do")
        columns = [*SETTINGS, *list(old[0])[:list(old[0]).index("run_id")]]
        self.assertEqual(cells(new, columns), cells(old, columns))
        self.assertFalse({row["run_id"] for row in old} & {row["run_id"] for row in new})
        return new

    def test_resuming_keeps_the_table_and_carries_a_column_of_the_user(self):
        for sweep in (sweep for sweep in self.sweeps if "half" not in sweep):
            with self.subTest(sweep):
                folder = self.copy(sweep)
                table = Path(folder, "results.csv")
                rewrite(table, lambda i, row: [*row, f"remark {i}" if i else "remark"])
                edited = table.read_bytes()
                new = self.resume(sweep, folder)
                self.assertEqual([row["remark"] for row in new],
                                 [f"remark {i + 1}" for i in range(len(new))])
                self.assertIn(f"kept as {folder}/results-before-1.csv", self.errors)
                self.assertEqual(Path(folder, "results-before-1.csv").read_bytes(), edited)
                self.assert_reports(f"{folder}/results-before-1.csv", stored_rows(sweep))
                self.assert_reports(folder, new)
                self.assertRegex(self.told("sweep", *operands(sweep, folder)), r"runs?, 0 to do")

    def test_resuming_first_collects_the_runs_that_no_table_has(self):
        sweep = "1.7.5/sweep-finished"
        folder = self.copy(sweep)
        Path(folder, "results.csv").unlink()
        self.resume(sweep, folder)
        rows = whole_table(sweep)
        self.assertEqual(cells(read(f"{folder}/results-before-1.csv"), rows[0]),
                         cells(rows, rows[0]))

    def test_resuming_half_a_sweep_keeps_its_finished_runs(self):
        for sweep in (sweep for sweep in self.sweeps if "half" in sweep):
            with self.subTest(sweep):
                folder = self.copy(sweep)
                self.assert_reports(folder, self.resume(sweep, folder))
                if Path(sweep, "runs").exists():  # Release 0.1.0 stored folders instead of rows.
                    for row in stored_rows(sweep):
                        self.assert_reports(f"{folder}/runs/{row['run_id']}", [row])
                else:
                    self.assert_reports(f"{folder}/results-before-1.csv", stored_rows(sweep))


class CurrentModel(Case):
    def test_a_result_has_its_figures_and_repeats_them(self):
        for name in "quorum", "waiting":
            result = f"{CURRENT}/results/{name}"
            [row] = read(f"{result}/summary.csv")
            self.assert_reports(result, [row])
            self.assertNotIn("from release", one_line(self.errors))
            self.pcollsim("run", result, "-o", name)
            [again] = read(f"{name}/summary.csv")
            self.assertEqual(again["run_id"], row["run_id"])
            for figure in USUAL_FIGURES:
                self.assert_near(again[figure], float(row[figure]))

    def test_a_sweep_has_its_figures_and_keeps_its_runs(self):
        for sweep in f"{CURRENT}/sweep-finished", f"{CURRENT}/sweep-copies":
            rows, folder = whole_table(sweep), self.copy(sweep)
            self.assert_reports(sweep, rows)
            Path(folder, "results.csv").unlink()
            self.assertRegex(self.told("sweep", folder), r"4 runs, 0 to do")
            self.assertEqual(cells(read(f"{folder}/results.csv"), rows[0]), cells(rows, rows[0]))

    def test_a_sweep_repeats_from_its_copies(self):
        sweep = f"{CURRENT}/sweep-copies"
        self.pcollsim("sweep", sweep, "-o", "again")
        for old, new in zip(whole_table(sweep), read("again/results.csv"), strict=True):
            for figure in USUAL_FIGURES:
                self.assert_near(new[figure], float(old[figure]))


def calls_in(*recordings):
    return [call for one in recordings for file in Path(one).glob("rank-*.csv")
            for call in read(file)[int(one == SECOND_LOOP):]]


class Recordings(Case):
    def test_a_report_has_the_recorded_figures(self):
        self.assertLessEqual({*VECTORS, SECOND_LOOP}, set(self.recordings))
        for recording in self.recordings:
            with self.subTest(recording):
                calls, manifest = calls_in(recording), Path(recording, "recording.yaml").read_text()
                # A recording of libpcoll includes the warm-up.
                options = [f"--warmup={int(recording == SECOND_LOOP)}"] * ("libpcoll" in manifest)
                figures = {row["metric"]: row["value"] for row in self.metrics(recording, *options)
                           if not row["run_id"]}
                self.assert_near(figures["active_mean"], int(keys_of(manifest)["ranks"]) * mean(
                    call["round"] == call["taken_round"] for call in calls))
                job = VECTORS if recording in VECTORS else [recording]
                self.assert_near(figures["latency_mean_s"],
                                 sum(float(call["wait_s"]) for call in calls_in(*job)) / len(calls))

    def test_an_import_has_the_recorded_times(self):
        for recording in (one for one in self.recordings if one < "1.3.0"):  # These are of PyTorch.
            with self.subTest(recording):
                self.pcollsim("workload", "import", recording, "-o", "times.csv")
                lines = Path("times.csv").read_text().splitlines()
                rows = csv.DictReader(line for line in lines if not line.startswith("#"))
                self.assert_near(mean(float(row["seconds"]) for row in rows),
                                 mean(float(call["compute_s"]) for call in calls_in(recording)))

    def test_the_scenario_of_an_exported_schedule_runs_with_its_defaults(self):
        [file] = Path("1.1.0/answer/schedules").glob("*-scenario.yaml")
        self.pcollsim("run", file, "-o", "again")
        self.assertEqual(keys_of(Path("again/scenario.yaml").read_text()),
                         {"format": "2", "collective.in_place": "false",
                          **keys_of(file.read_text())})


class Replays(Case):
    """This case needs PyTorch."""

    def assert_has(self, schedule, rows):
        self.assertLessEqual(
            {(int(row["rank"]), int(row["step"]), int(row["taken_round"])) for row in rows},
            {gradient for gradients in schedule.computed for gradient in gradients})

    def test_schedules_and_recordings_are_read(self):
        from pcoll_torch.schedules import read_rules, read_schedule

        [rule] = read_rules("1.1.0/answer")
        self.assertEqual((rule.name, rule.ranks, rule.speedup),
                         ("quorum 2 max_staleness=2", 3, 1.24964673))
        self.assert_has(rule.schedule, read(*Path("1.1.0/answer").glob("*/*-schedule.csv")))
        steps = "1.1.0/results/in-order/steps.csv"
        self.assert_has(read_schedule(steps), read(steps))
        for recording in "1.1.0/recordings/real", "1.2.0/recordings/real":
            self.assert_has(read_schedule(recording), calls_in(recording))


if __name__ == "__main__":
    unittest.main()
