"""pcollsim.run() and pcollsim.sweep() give the results of the commands, without pandas."""
import gc
import os
import shutil
import subprocess
import sys
import unittest
import warnings
from pathlib import Path
from unittest import mock

from package import JOB, PACKAGES, SOURCE, Case, pcollsim, read, steps, write_policy

sys.modules["pandas"] = None
TRACE = {"distribution": "trace", "file": "my, \"times\".csv"}
SLOW = {"steps": 64, "workload.delay": {"distribution": "slow-rank", "rank": 0, "value": "30ms"}}


def write_trace():
    rows = "".join(f"{rank},{step},0.25\n" for rank in range(4) for step in range(12))
    Path(TRACE["file"]).write_text("rank,step,seconds\n" + rows)


def caught(function, *arguments, **options):
    with warnings.catch_warnings(record=True) as found:
        warnings.simplefilter("always")
        function(*arguments, **options)
    return found


class Run(Case):
    def test_a_dict_and_a_file_give_the_result_of_the_command(self):
        self.pcollsim("run", self.write("scenario.yaml", JOB), "--set", "ranks=5", "-o", "command")
        [row] = read("command/summary.csv")
        for scenario in JOB, "scenario.yaml", Path("scenario.yaml"):
            run = pcollsim.run(scenario, set={"ranks": 5})
            self.assertEqual(steps(run), Path("command/steps.csv").read_bytes())
            self.assertEqual(list(run.summary), list(row))
            self.assertEqual(run.summary["run_id"], row["run_id"])
            self.assertEqual(run.summary["goodput"], float(row["goodput"]))
        self.assertIs(type(run.summary["ranks"]), int)
        self.assertIsNone(run.summary["compute_dropped"])

    def test_a_dict_without_a_format_has_format_2(self):
        job = {**JOB, "collective": {"kind": "sync", "bytes": "1MiB"}}
        bare, new, old = (pcollsim.run({**job, **line}).summary
                          for line in ({}, {"format": 2}, {"format": 1}))
        self.assertEqual(bare, new)
        self.assertEqual(bare["copy_s"], 0)
        self.assert_near(old["copy_s"], 2 * 2**20 * 0.1e-9, 1e-9)

    def test_text_stays_text(self):
        for name in "1e5", "007", "null", "true":
            self.assertEqual(pcollsim.run(JOB, set={"name": name}).summary["name"], name)

    def test_values(self):
        run = pcollsim.run("microbench", machine="rounds", set={
            "ranks": 4.0, "barrier": False, "collective.bytes": 1e6,
            "workload.compute": {"distribution": "lognormal", "median": "1 ms", "sigma": 1e-05}})
        text = (run.path / "scenario.yaml").read_text()
        for line in "ranks: 4\n", "barrier: false", "bytes: 1000000\n", "sigma: 1e-05":
            self.assertIn(line, text)
        self.assertRegex((run.path / "manifest.yaml").read_text(), "machine: .?rounds")
        with self.assertRaisesRegex(TypeError, "ranks cannot have the value"):
            pcollsim.run(JOB, set={"ranks": print})

    def test_files_start_from_the_current_directory(self):
        write_trace()
        for trace in TRACE, {**TRACE, "file": Path(TRACE["file"])}:
            run = pcollsim.run({**JOB, "workload": {"compute": trace}})
            self.assert_near(run.summary["step_time_s"], 0.25)
        sweep = pcollsim.sweep(JOB, vary={"workload.compute": [TRACE]})
        self.assert_near(read(sweep.path / "results.csv")[0]["step_time_s"], 0.25)

    def test_every_key_of_a_file_is_known(self):
        from pcollsim._values import names_file
        page = (SOURCE / "docs/reference/scenario-keys.md").read_text()
        page = page.partition("## Families of kinds")[2]
        rows = [line.split("|") for line in page.splitlines() if line.startswith("| `")]
        self.assertGreater(len(rows), 50)
        for _, key, _, values, *_ in rows:
            if key.strip(" `") != "costs.preset":  # It takes no value with a slash.
                self.assertEqual(names_file(key.strip(" `"), "a/b"), "name of a" in values, key)

    def test_errors_have_the_message_of_the_program(self):
        with self.fails(r'^unknown key "rank" \(did you mean ranks'):
            pcollsim.run({**JOB, "rank": 3}, output="out")
        for function in pcollsim.run, pcollsim.sweep:
            with self.fails("did you mean microbench"):
                function("microbnch")
        self.assert_nothing_is_left()

    def test_caveats_and_notices_are_warnings_of_the_caller(self):
        self.assertEqual(caught(pcollsim.run, JOB, set={"collective.arrivals": 4}), [])
        for function in pcollsim.run, pcollsim.sweep:
            notice, *caveats = caught(function, JOB, set={**SLOW, "collective.kind": "solo"})
            self.assertRegex(str(notice.message), "^collective.arrivals is left out")
            self.assertEqual([(c.category, c.filename) for c in caveats],
                             [(pcollsim.CaveatWarning, __file__)] * 2)
            self.assertRegex(str(caveats[1].message),
                             r"^Caveat \(growing-staleness\): .* collective.max_staleness\.$")

    def test_local_steps_that_are_left_out_give_a_warning(self):
        job = {**JOB, "collective": {"kind": "local-sgd", "bytes": 64, "every": 2}}
        found = caught(pcollsim.run, job, set={"collective.kind": "solo"})
        self.assertIn("collective.every is left out", " ".join(str(w.message) for w in found))

    def test_a_temporary_folder_lives_as_long_as_the_result(self):
        run = pcollsim.run(JOB)
        gc.collect()
        self.assertTrue(steps(run))
        with self.fails("needs pandas"):
            run.steps
        with self.fails("no decisions.csv, which needs a policy"):
            run.decisions
        del run
        gc.collect()
        self.assert_nothing_is_left()

    def test_an_output_is_replaced_but_keeps_foreign_files(self):
        first = pcollsim.run(JOB, output="out")
        Path("out/notes.txt").write_text("mine")
        self.assertEqual(pcollsim.run(JOB, set={"seed": 2}, output="out").summary["seed"], 2)
        self.assertEqual(Path("out/notes.txt").read_text(), "mine")
        with self.fails("has been replaced"):
            first.steps
        Path("mine").mkdir()
        Path("mine/summary.csv").write_text("mine\n")
        with self.fails("not a result folder"):
            pcollsim.run(JOB, output="mine")
        self.assertEqual(Path("mine/summary.csv").read_text(), "mine\n")


class Sweep(Case):
    def test_the_rows_are_those_of_the_command(self):
        vary = {"ranks": [4, 6], "collective.kind": ["sync", "quorum"]}
        together = {"steps": [8, 9], "collective.bytes": ["1KiB", 64]}
        file = self.write("sweep.yaml", {"scenario": self.write("scenario.yaml", JOB), "repeat": 2,
                                         "set": {"barrier": True}, "vary": vary, "zip": together})
        self.pcollsim("sweep", file, "-o", "command")
        for _ in range(2):
            pcollsim.sweep(JOB, vary={**vary, "ranks": range(4, 7, 2)}, zip=together, repeat=2,
                           set={"barrier": True}, output="out")
            self.assertEqual(read("out/results.csv"), read("command/results.csv"))
        whole = pcollsim.sweep(file)
        self.assertEqual(read(whole.path / "results.csv"), read("command/results.csv"))

    def test_shipped_names(self):
        for name, options, runs in ("first", {}, 12), ("microbench", {"repeat": 2}, 2):
            sweep = pcollsim.sweep(name, set={"steps": 4}, **options)
            rows = read(sweep.path / "results.csv")
            self.assertEqual([(row["name"], row["steps"]) for row in rows], [(name, "4")] * runs)

    def test_a_name_of_a_scenario_and_a_sweep_means_the_same_as_for_the_command(self):
        small = {"steps": 2, "ranks": 2}
        for path in SOURCE.glob("workloads/sweeps/*.yaml"):
            if not (SOURCE / "workloads/scenarios" / path.name).exists():
                continue
            for options, words in (({}, []), ({"repeat": 1}, ["--repeat=1"]),
                                   ({"repeat": 2}, ["--repeat=2"]),
                                   ({"vary": {"barrier": [True]}}, ["--vary=barrier=true"])):
                sweep = pcollsim.sweep(path.stem, set=small, **options)
                listed = self.pcollsim("sweep", path.stem, "--set=steps=2", "--set=ranks=2",
                                       "--list", *words)
                self.assertEqual([row["run_id"] for row in read(sweep.path / "results.csv")],
                                 [line.split()[0] for line in listed.splitlines()])

    def test_a_range_for_a_scenario_and_for_a_folder(self):
        for operand, last, ranks in (JOB, 8, ["4", "8"]), ("out", 16, ["4", "8", "16"]):
            pcollsim.sweep(operand, vary={"ranks": {"from": 4, "to": last, "factor": 2}},
                           output="out")
            self.assertEqual([row["ranks"] for row in read("out/results.csv")], ranks)

    def test_a_shipped_name_that_hides_a_folder_gives_a_warning(self):
        pcollsim.run("microbench", set={"steps": 2}, output="microbench")
        for function, options in (pcollsim.run, {}), (pcollsim.sweep, {"repeat": 2}):
            found = caught(function, "microbench", set={"steps": 2}, **options)
            self.assertEqual([one.filename for one in found
                              if "write ./microbench" in str(one.message)], [__file__])

    def test_labels(self):
        policy = write_policy("from pcollsim.policy import *\n"
                              "serve(lambda past: Wait(past.run.parameters.get('k', 4)))")
        labels = {"collective.policy": ["a k=1", "a k=4"]}
        for options, waits_for_all in (
                ({"vary": {"collective.kind": ["sync", "quorum"]}}, [True, True]),
                ({"vary": labels}, [False, True]), ({"zip": labels}, [False, True]),
                ({"set": {"collective.policy": "a k=1"},
                  "zip": {"collective": [{"kind": kind, "bytes": 8} for kind in ("solo", "sync")]}},
                 [False, True])):
            sweep = pcollsim.sweep(JOB, policy=policy, **options)
            self.assertEqual([row["active_min"] == "4" for row in read(sweep.path / "results.csv")],
                             waits_for_all)

    def test_overrides_follow_the_rules_of_sweep_files(self):
        sections = [{"kind": kind, "bytes": 8} for kind in ("sync", "quorum", "parameter-server")]
        with self.assertWarnsRegex(UserWarning, "max_staleness is left out"):
            sweep = pcollsim.sweep(JOB, set={"collective.max_staleness": 1, "steps": 200},
                                   vary={"collective.arrivals": [1, 2], "collective": sections})
        rows = read(sweep.path / "results.csv")
        self.assertEqual([row["collective.arrivals"] for row in rows], ["", "1", "1", "2", "2"])
        self.assertEqual(rows[1]["staleness_max"], "1")

    def test_the_word_none_turns_a_key_off_and_none_itself_keeps_it(self):
        job = {**JOB, "platform": {"model": "flat"}, "collective": {
            "kind": "solo", "layers": "resnet50", "bucket_bytes": "25MiB", "max_staleness": 1}}
        for key in "max_staleness", "bucket_bytes":
            without = {**job, "collective": {name: value for name, value
                                             in job["collective"].items() if name != key}}
            rate = {"platform.link_bandwidth": "25Gbps"}
            sweep = pcollsim.sweep(job, set=rate, vary={f"collective.{key}": [None, "none"]})
            self.assertEqual([row["run_id"] for row in read(sweep.path / "results.csv")],
                             [pcollsim.run(one, set=rate).summary["run_id"]
                              for one in (job, without)])

    def test_only_an_earlier_format_gives_local_steps_to_the_baseline(self):
        job = {**JOB, "collective": {"kind": "sync", "bytes": 64}}
        vary = {"collective.kind": ["sync", "local-sgd"], "collective.every": [2]}
        for line, is_altered in ({}, False), ({"format": 2}, False), ({"format": 1}, True):
            found = " ".join(str(w.message)
                             for w in caught(pcollsim.sweep, {**job, **line}, vary=vary))
            self.assertEqual("Add a plain sync, without collective.every" in found, is_altered)

    def test_a_function_is_refused(self):
        with self.fails("only a file as its policy: its runs are parallel"):
            pcollsim.sweep(JOB, policy=lambda past: None)


class Program(Case):
    def find(self, packages):
        code = "from pcollsim._program import find_program; print(find_program())"
        variables = {**os.environ, "PYTHONPATH": str(packages), "PATH": os.path.abspath("other")}
        return subprocess.check_output([sys.executable, "-B", "-c", code], text=True,
                                       env=variables).strip()

    def test_the_own_program_precedes_the_one_in_path(self):
        for directory in "other", "prefix/bin":
            os.makedirs(directory)
            os.symlink(PACKAGES.parent / "pcollsim", f"{directory}/pcollsim")
        for directory in "prefix/libexec/pcollsim/python", "alone":
            shutil.copytree(PACKAGES / "pcollsim", f"{directory}/pcollsim")
        self.assertEqual(self.find(PACKAGES), str(PACKAGES.resolve().parent / "pcollsim"))
        self.assertEqual(self.find("prefix/libexec/pcollsim/python"),
                         os.path.abspath("prefix/bin/pcollsim"))
        self.assertEqual(self.find("alone"), os.path.abspath("other/pcollsim"))

    def test_a_missing_program_is_explained(self):
        with mock.patch("pcollsim._process.find_program", return_value=None), self.fails("wheel"):
            pcollsim.run(JOB)


class Folders(Case):
    def test_a_folder_is_a_scenario_or_a_sweep(self):
        write_trace()
        run = pcollsim.run(JOB, set={"workload.compute": TRACE})
        self.assertEqual(steps(pcollsim.run(run.path)), steps(run))
        pcollsim.sweep(run.path, repeat=2, machine="rounds", output="out")
        pcollsim.sweep("out", output="again")
        self.assertEqual(read("again/results.csv"), read("out/results.csv"))
        with self.assertRaisesRegex(pcollsim.Error, "edit out/sweep.yaml"):
            pcollsim.sweep("out", zip={"ranks": [2]})
        pcollsim.sweep("out", vary={"collective.kind": ["sync", "solo"]}, repeat=3, output="out")
        self.assertEqual([(row["kind"], row["seed"]) for row in read("out/results.csv")],
                         [(kind, seed) for kind in ("sync", "solo") for seed in "123"])


if __name__ == "__main__":
    unittest.main()
