"""A sweep folder repeats its runs from its own copies of the data files and of the policy."""
import gzip
import json
import os
import shutil
import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

import commands

JOB = {"name": "job", "ranks": 2, "steps": 3, "collective": {"kind": "solo", "bytes": 64}}
FILE = "workload.compute.file"
NOT_ALONE = "does not stand alone"
PLATFORM = """<?xml version='1.0'?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<platform version="4.1"><zone id="z" routing="Full">
  <host id="a" speed="1Gf"/><host id="b" speed="1Gf"/>
  <link id="l" bandwidth="1GBps" latency="1us" bandwidth_file="{}"/>
  <route src="a" dst="b"><link_ctn id="l"/></route>
</zone></platform>
"""
POLICY = """#!/usr/bin/env python3
from pcollsim.policy import Wait, serve
from rules.wait import GRACE_S
from shared import ARRIVALS

open("started", "w").close()
serve(lambda past: Wait(arrivals=ARRIVALS, grace_s=GRACE_S))
"""


def put(name, text):
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(text)


def put_trace(name, seconds):
    put(name, f"rank,step,seconds\n0,0,{seconds}\n1,0,{seconds}\n")


def trace(name):
    return {"distribution": "trace", "file": name}


def table(folder):
    return Path(folder, "results.csv").read_text()


def times(folder):
    return [round(float(row["sim_time_s"])) for row in commands.read(f"{folder}/results.csv")]


def copies(folder, name):
    return sorted(Path(folder).glob(f"inputs/*/{name}"))


class Case(commands.Case):
    def study(self, scenario, *options, **keys):
        """Sweeps in the author's project, and returns the messages."""
        put("author/study.yaml", json.dumps({"scenario": {**JOB, **scenario}, **keys}))
        return self.told("sweep", "author/study.yaml", "-o", "author/out", *options)

    def two_traces(self, *options):
        put_trace("author/a/t.csv", 1)
        put_trace("author/b/t.csv", 2)
        return self.study({"workload": {"compute": trace("a/t.csv")}}, *options,
                          vary={FILE: ["a/t.csv", "b/t.csv"]})

    def hand_over(self):
        shutil.copytree("author/out", "got")
        shutil.rmtree("author")

    def assert_stands_alone(self, *options):
        """The folder and its repetition both give the same table without any other file."""
        self.hand_over()
        expected = table("got")
        self.assertIn(", 0 to do", self.told("sweep", "got"))
        messages = self.told("sweep", "got", "-o", "deep/er/again", *options)
        self.assertNotRegex(messages, f"{NOT_ALONE}|will not record|can differ")
        self.assertEqual((table("got"), table("deep/er/again")), (expected, expected))
        self.assertEqual(self.groups("sim_time_s", "got", "deep/er/again"),
                         self.groups("sim_time_s", "got"))
        shutil.rmtree("got")
        os.rename("deep/er/again", "third")
        self.pcollsim("sweep", "third", "-o", "fourth")
        self.assertEqual(table("fourth"), expected)


class DataFiles(Case):
    def test_traces_of_one_name_seeds_links_and_gzip(self):
        for seed in 1, 2:
            put_trace(f"author/seed{seed}/t.csv", seed)
        put_trace("author/a/t.csv", 3)
        put_trace("author/b/t.csv", 3)
        put_trace("author/blob", 4)
        os.symlink("blob", "author/link.csv")
        Path("author/t.csv.gz").write_bytes(gzip.compress(b"rank,step,seconds\n0,0,5\n1,0,5\n"))
        delay = {"distribution": "sum", "of": ["1ms", trace("b/t.csv")]}
        names = ["seed{seed}/t.csv", "seed1/t.csv", "./a/t.csv", "link.csv",
                 os.path.abspath("author/t.csv.gz")]
        self.study({"workload": {"compute": trace("a/t.csv"), "delay": delay}},
                   vary={FILE: names}, repeat=2)
        self.assertEqual(times("author/out"), [12, 15, 12, 12, 18, 18, 21, 21, 24, 24])
        self.assert_stands_alone("--keep-runs")

    def test_schedules_layers_host_files_and_a_cluster_file(self):
        for ranks in 2, 4:
            put(f"author/ring{ranks}.csv", self.pcollsim("schedule", "ring", "--ranks", str(ranks)))
            put(f"author/{ranks}/hosts", "".join(f"node-{i - 1}\n" for i in range(ranks, 0, -1)))
        put("author/layers.csv", "name,elements\na,16\nb,48\n")
        put("author/real.yaml", "model: flat\nlink_bandwidth: 1Gbps\n")
        os.symlink("real.yaml", "author/mine.yaml")
        self.study({"placement": "file", "platform": "mine.yaml", "collective": {
            "kind": "sync", "layers": "layers.csv", "schedule_file": "ring{ranks}.csv"}},
            zip={"ranks": [2, 4], "platform.placement_file": ["2/hosts", "4/hosts"]})
        self.assert_stands_alone()

    def test_gradients_and_the_noise_of_the_network(self):
        put("author/g.csv", "step,rank,index,value\n0,0,1,0.5\n0,1,2,0.25\n")
        put("author/noise.csv", "value\n1\n9\n")
        noise = {"distribution": "empirical", "file": "noise.csv", "unit": "1us"}
        self.study({"collective": {"kind": "topka", "bytes": 400},
                    "gradients": {"file": "g.csv"}, "platform": {"message_delay": noise}})
        self.assert_stands_alone()

    def test_a_result_folder_as_the_scenario(self):
        put_trace("author/t.csv", 2)
        put("author/job.yaml", json.dumps({**JOB, "workload": {"compute": trace("t.csv")}}))
        self.pcollsim("run", "author/job.yaml", "-o", "author/one")
        self.pcollsim("sweep", "author/one", "--repeat", "2", "-o", "author/out")
        self.assert_stands_alone()

    def test_a_sweep_file_of_the_user_with_absolute_names(self):
        put_trace("author/t.csv", 2)
        compute = trace(os.path.abspath("author/t.csv"))
        put("author/out/sweep.yaml",
            json.dumps({"scenario": {**JOB, "workload": {"compute": compute}}}))
        self.pcollsim("sweep", "author/out")
        self.assert_stands_alone()

    def test_a_cluster_file_that_names_a_file_is_said_not_to_stand_alone(self):
        put("author/hosts", "node-1\nnode-0\n")
        put("author/mine.yaml", "model: flat\nplacement_file: hosts\n")
        self.assertRegex(self.study({"placement": "file", "platform": "mine.yaml"}),
                         f"{NOT_ALONE}: /.*/author/hosts is not copied")

    def test_a_large_file_is_told_once_and_its_earlier_copy_is_not_used(self):
        put("author/hosts", "nid1\nnid0\n")
        scenario = {"placement": "file", "platform": {"placement_file": "hosts"}}
        self.assertNotIn(NOT_ALONE, self.study(scenario))
        put("author/hosts", "nid0\nnid1\n" + f"#{' ' * 62}\n" * (1 << 20))
        self.assertRegex(self.study(scenario), f"{NOT_ALONE}: .*/hosts is not copied.* 64 MiB")
        self.assertNotIn(NOT_ALONE, self.study(scenario))
        self.assertEqual([copy.stat().st_size for copy in copies("author/out", "hosts")], [10])
        self.hand_over()
        self.assertIn("No such file", self.refused("sweep", "got", "-o", "again"))

    def test_the_limit_covers_all_files_and_counts_each_once(self):
        for name in "ab":
            put(f"author/{name}", "nid0\nnid1\n" + f"#{' ' * 62}\n" * (33 << 14))
        messages = self.study({"placement": "file"}, zip={
            "steps": [1, 2, 3], "platform.placement_file": ["a", os.path.abspath("author/a"), "b"]})
        self.assertRegex(messages, f"{NOT_ALONE}: [^ ]*/b is not copied.* 64 MiB [^(]")
        self.assertEqual([copy.name for copy in copies("author/out", "*")], ["a"])


class PlatformFiles(Case):
    def on_platform(self, profile):
        put("author/net/net.xml", PLATFORM.format(profile))
        put(os.path.normpath(f"author/net/{profile}"), "0 1e3\n")
        put("author/one/hosts", "a\nb\n")
        put("author/two/hosts", "a\na\n")
        return self.study({"platform": {"file": "net/net.xml", "hostfile": "one/hosts"}},
                          vary={"platform.hostfile": ["one/hosts", "two/hosts"]})

    def test_profiles_are_copied_and_checked(self):
        self.on_platform("profiles/slow.txt")
        self.assert_stands_alone("--keep-runs")
        put(*copies("fourth", "profiles/slow.txt"), "0 1e9\n")
        self.assertIn("edited or damaged", self.refused("sweep", "fourth", "-o", "fifth"))

    def test_a_profile_above_the_platform_is_said_not_to_stand_alone(self):
        self.assertRegex(self.on_platform("../slow.txt"), f"{NOT_ALONE}: .*/slow.txt is not copied")


class Commands(Case):
    def test_a_part_is_resumed_listed_and_collected(self):
        self.two_traces()
        expected = table("author/out")
        listed = self.pcollsim("sweep", "author/out", "--list")
        shutil.rmtree("author/out")
        self.two_traces("--part", "1/2")
        self.hand_over()
        self.assertIn(", 1 to do", self.told("sweep", "got"))
        self.assertEqual(self.pcollsim("sweep", "got", "--list"), listed)
        os.remove("got/results.csv")
        self.pcollsim("sweep", "got", "--collect")
        self.assertEqual(table("got"), expected)

    def test_printed_scenarios_can_be_run(self):
        self.two_traces()
        self.hand_over()
        run_id = commands.read("got/results.csv")[1]["run_id"]
        put("row.yaml", self.pcollsim("sweep", "got", "--scenario", run_id))
        self.pcollsim("run", "row.yaml", "-o", "row")
        self.assert_near(commands.read("row/summary.csv")[0]["sim_time_s"], 6)
        subprocess.run(self.pcollsim("sweep", "got", "-o", "again", "--dry-run"), shell=True,
                       check=True, capture_output=True)
        self.pcollsim("sweep", "again", "--collect")
        self.assertEqual(table("again"), table("got"))

    def test_python_repeats_a_folder(self):
        self.two_traces()
        self.hand_over()
        script = "import pcollsim; pcollsim.sweep('got', output='py')"
        subprocess.run([sys.executable, "-c", script], check=True, capture_output=True,
                       env={**os.environ, "PYTHONPATH": commands.PCOLLSIM.parent / "python"})
        self.assertEqual(table("py"), table("got"))

    def test_an_earlier_sweep_of_the_folder(self):
        self.two_traces()
        ids = [row["run_id"] for row in commands.read("author/out/results.csv")]
        put_trace("author/c/t.csv", 3)
        self.study({"workload": {"compute": trace("c/t.csv")}})
        self.hand_over()
        self.pcollsim("sweep", "got/sweep-before-1.yaml", "-o", "again")
        self.assertEqual([row["run_id"] for row in commands.read("again/results.csv")], ids)
        self.assertEqual(times("again"), [3, 6])

    def test_a_moved_project_keeps_its_copies_and_ids(self):
        self.two_traces()
        os.rename("author", "moved")
        self.assertIn(", 0 to do", self.told("sweep", "moved/out"))
        os.rename("moved", "author")
        self.assertEqual(len(copies("author/out", "t.csv")), 2)
        self.assert_stands_alone()


class Changes(Case):
    def test_a_changed_original_is_noticed_and_both_versions_are_kept(self):
        self.two_traces()
        put_trace("author/b/t.csv", 5)
        self.assertRegex(self.told("sweep", "author/out", "-o", "other"),
                         "figures can differ: /.*/author/b/t.csv is not as")
        self.assertIn("data files of 1 stored runs have changed", self.told("sweep", "author/out"))
        self.assertEqual(sorted(copy.read_text()[-2] for copy in copies("author/out", "t.csv")),
                         ["1", "2", "5"])
        self.assertEqual(times("author/out"), [3, 15])
        self.assert_stands_alone()

    def test_a_dry_run_keeps_the_copy_that_the_stored_runs_read(self):
        self.two_traces()
        put_trace("author/b/t.csv", 5)
        self.pcollsim("sweep", "author/out", "--dry-run")
        self.assertIn("can differ", self.told("sweep", "author/out", "-o", "other"))
        self.assertEqual(times("author/out"), [3, 6])
        self.assert_stands_alone()

    def test_collecting_takes_the_copy_that_the_new_runs_read(self):
        self.two_traces()
        put_trace("author/b/t.csv", 5)
        subprocess.run(["sh"], input=self.pcollsim("sweep", "author/out", "--dry-run"), text=True,
                       check=True, capture_output=True)
        self.pcollsim("sweep", "author/out", "--collect")
        self.assertEqual(times("author/out"), [3, 15])
        self.assert_stands_alone()

    def test_a_name_that_leaves_no_room_is_noted(self):
        put_trace(f"author/{'t' * 250}.csv", 1)
        self.assertRegex(self.study({"workload": {"compute": trace(f"{'t' * 250}.csv")}}),
                         f"{NOT_ALONE}.*too long")

    def test_an_edited_copy_is_restored_or_refused(self):
        self.two_traces()
        copy = copies("author/out", "t.csv")[0]
        text = copy.read_text()
        put_trace(copy, 9)
        self.pcollsim("sweep", "author/out")
        self.assertEqual(copy.read_text(), text)
        self.hand_over()
        copy = copies("got", "t.csv")[0]
        for damage in lambda: put_trace(copy, 9), copy.unlink:
            damage()
            for options in [], ["-o", "again"], ["--collect"]:
                self.assertRegex(self.refused("sweep", "got", *options),
                                 rf"got/sweep.yaml:\d+:\d+: .* its copy {copy} is incomplete")
        self.assertEqual(times("got"), [3, 6])

    def test_an_option_does_not_find_a_copy(self):
        self.two_traces()
        self.hand_over()
        os.chdir("got")
        self.assertIn("No such file", self.refused("sweep", ".", "--vary", f"{FILE}=../a/t.csv"))


class Policies(Case):
    def setUp(self):
        super().setUp()
        put("author/mine.py", POLICY)
        os.chmod("author/mine.py", 0o755)
        put("author/rules/__init__.py", "")
        put("author/rules/wait.py", "from .values import GRACE_S\n")
        put("author/rules/values.py", "GRACE_S = 0.002\n")
        put("author/lib/shared.py", "ARRIVALS = 1\n")
        with mock.patch.dict(os.environ, PYTHONPATH=os.path.abspath("author/lib")):
            self.study({"collective": {**JOB["collective"], "policy": "mine"},
                        "workload": {"compute": commands.lognormal("10ms", 0.5)}},
                       "--policy", "author/mine.py", repeat=2)
        self.hand_over()
        os.remove("started")
        [self.copy] = copies("got", "mine.py")

    def test_the_copy_runs_only_if_it_is_named(self):
        self.assertIn(", 0 to do", self.told("sweep", "got"))
        self.assertIn(f"is {self.copy}", self.refused("sweep", "got", "-o", "again"))
        self.assertFalse(os.path.exists("started"))
        self.assertNotIn("can differ",
                         self.told("sweep", "got", "-o", "again", "--policy", self.copy))
        self.assertEqual(table("again"), table("got"))
        self.assertEqual(len(copies("again", "rules/values.py")), 1)

    def test_an_edited_module_is_noticed(self):
        put(self.copy.parent / "shared.py", "ARRIVALS = 2\n")
        self.assertIn("can differ", self.told("sweep", "got", "-o", "again", "--policy", self.copy))


if __name__ == "__main__":
    unittest.main()
