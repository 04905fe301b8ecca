"""Reports on recordings. They are written here, so that all their figures are known."""
import csv
import json
import shutil
import unittest
from pathlib import Path

from commands import SOURCE, Case, first_paragraph, read

HEADER = "rank,step,compute_s,wait_s,round,taken_round\n"
STEPS = 41


def steady(own_s, step_s, late=0):
    """Returns the calls of a rank, each as own time, wait, round and the round that took it."""
    return [(own_s, step_s - own_s, t, t + late) for t in range(STEPS)]


def waiting(scale=1):
    """Rank 1 is slow in the even steps, and rank 0 in the odd ones."""
    return [[(scale * own_s, scale * (0.03 - own_s), t, t) for t in range(STEPS)
             for own_s in [0.03 if (t + rank) % 2 else 0.01]] for rank in range(2)]


def not_waiting(scale=1):
    return [[(own_s, 0, t, t + (own_s > 0.02 * scale)) for own_s, _, t, _ in calls]
            for calls in waiting(scale)]


class Recordings(Case):
    def record(self, name, rule, ranks, **keys):
        self.number = getattr(self, "number", 10**8) + 1
        keys = {"format": 1, "source": "libpcoll", "rule": rule, "ranks": len(ranks),
                "gradient_bytes": 4096, "hosts": len(ranks), "backend": "smpi", "program": "loop",
                "platform": "aries.xml", "platform_digest": "a" * 16, "run": self.number,
                "closed": True, **keys}
        Path(name).mkdir(parents=True)
        Path(name, "recording.yaml").write_text("".join(
            f"{key}: {json.dumps(value)}\n" for key, value in keys.items() if value is not None))
        for rank, calls in enumerate(ranks):
            Path(name, f"rank-{rank}.csv").write_text(HEADER + "".join(
                f"{rank},{step},{own_s:.9f},{wait_s:.9f},{round_},{taken}\n"
                for step, (own_s, wait_s, round_, taken) in enumerate(calls)))
        return name

    def figures(self, *operands):
        text = self.pcollsim("report", *operands, "--format", "csv")
        return {row["metric"]: float(row["value"]) for row in csv.DictReader(text.splitlines())}

    def finding(self, *operands):
        return first_paragraph(self.pcollsim("report", *operands))

    def test_figures_and_speedup(self):
        self.record("all/sync", "sync", waiting())
        self.record("all/solo", "solo", not_waiting())
        self.assertRegex(self.finding("all"), r"^solo gives 50 % more goodput than sync\. "
                         r"Gradients on time: 50 %; mean staleness: 0\.50 steps\.$")
        self.assert_near(self.value("goodput", "sync", "all"), 2 / 0.03)
        self.assert_near(self.value("latency_mean_s", "sync", "all"), 0.01)
        self.assertEqual(self.value("staleness_max", "solo", "all"), 1)
        self.assertIn("other MPI calls", " ".join(self.pcollsim("report", "all").split()))

    def test_a_rest_is_no_step(self):
        # Round 2 closes a rest, and takes the gradient that rank 1 computed in step 0.
        self.record("rest", "solo", [[(1, 0, 0, 0), (1, 0, 1, 1), (1, 0, 3, 3), (1, 0, 4, 4)],
                                     [(1, 0, 0, 2), (1, 0, 1, 2), (1, 0, 3, 4), (1, 0, 4, 5)]])
        figures = self.figures("rest", "--warmup", "0")
        self.assertEqual([figures[name] for name in ("staleness_mean", "skipped", "goodput")],
                         [(2 + 1 + 1 + 1) / 8, 0, 2])

    def test_skipped_and_lost_steps_do_not_count(self):
        ranks = [[(1, 0, t, t) for t in range(6)], [(2, 0, 0, 1), (2, 0, 2, -1), (2, 0, 4, 5)]]
        figures = self.figures(self.record("skips", "solo", ranks), "--warmup", "0")
        self.assertEqual((figures["skipped"], figures["lost"]), (3, 1))
        self.assert_near(figures["goodput"], 8 / 6)
        self.assertEqual(figures["staleness_mean"], 2 / 8)

    def test_a_killed_job_ends_with_its_shortest_rank(self):
        self.record("killed", "solo", [steady(1, 1), steady(1, 1, late=1)[:11]], closed=None)
        with open("killed/rank-1.csv", "a") as file:
            file.write("1,11,1.0,0.0,11,1")
        figures = self.figures("killed")
        self.assertEqual((figures["skipped"], figures["sim_time_s"]), (0, 11))
        self.assertEqual(figures["staleness_mean"], 0.5)
        self.assertIn("cut off", self.errors)

    def test_other_jobs_are_not_paired(self):
        self.record("sync", "sync", waiting())
        for number, (keys, cause) in enumerate([
                ({"platform_digest": "b" * 16}, "platform.file"),
                ({"simgrid_options": "smpi/bw-factor:0:0.1"}, "platform.simgrid_options"),
                ({"hosts_digest": "other"}, "placement"),
                ({"gradient_bytes": 8}, "collective.bytes"),
                ({"backend": "mpich"}, ""),
                ({"source": None}, "recorded_by")]):
            with self.subTest(keys):
                solo = self.record(f"solo{number}", "solo", not_waiting(), **keys)
                self.assertRegex(self.finding("sync", solo), "^Cannot tell whether solo is faster "
                                 rf"than sync\. Caveat \(no-baseline\).* differs in {cause}")
                self.assertEqual(self.groups("speedup_goodput", "sync", solo), [])

    def test_names_and_harmless_options_do_not_matter(self):
        self.record("sync", "sync", waiting(), simgrid_options="smpi/os:0:1:0 smpi/or:0:1:0")
        self.record("solo", "solo", not_waiting(), platform="copy.xml", program="other",
                    simgrid_options="smpi/or:0:1:0 contexts/stack-size:512 smpi/os:0:1:0")
        self.assert_near(self.value("speedup_goodput", "solo", "sync", "solo"), 1.5)

    def test_a_result_folder_is_no_baseline(self):
        self.write("job.yaml", {"ranks": 2, "steps": 4,
                                "collective": {"kind": "sync", "bytes": 4096}})
        self.pcollsim("run", "job.yaml", "-o", "sync")
        self.record("solo", "solo", not_waiting())
        self.assertIn("The nearest one is not a recording", self.finding("sync", "solo"))

    def test_other_own_times_are_no_gain(self):
        self.record("sync", "sync", waiting())
        self.record("light", "solo", not_waiting(0.5))
        self.assertRegex(self.finding("sync", "light"),
                         "^Cannot tell .*no-baseline.* 10 ms on average and 15 ms .* 20 ms and 30")
        self.record("lighter", "majority", waiting(0.92))
        self.assertRegex(self.finding("sync", "lighter"), "^Cannot tell .*unequal-work.* by 8 %")

    def test_vanished_stragglers_are_no_gain(self):
        """Both jobs compute for 20 ms on average, but only one has a rank that takes 30 ms."""
        self.record("sync", "sync", waiting())
        self.record("even", "solo", [steady(0.02, 0.02)] * 2)
        self.assertEqual(self.groups("speedup_goodput", "sync", "even"), [])
        self.assertRegex(self.finding("sync", "even"),
                         "^Cannot tell .*no-baseline.* 20 ms on average and 20 ms .* 20 ms and 30")

    def test_each_workload_has_its_own_baseline(self):
        for scale in 1, 1.05, 2:
            self.record(f"all/sync-{scale}", "sync", waiting(scale))
            self.record(f"all/solo-{1 / scale}", "solo", not_waiting(scale))
        rows = self.groups("speedup_goodput", "all")
        self.assertCountEqual([row["own_time.mean"] for row in rows], ["20ms", "21ms", "40ms"])
        for row in rows:
            self.assert_near(row["value"], 1.5)

    def test_repetitions_give_an_interval(self):
        for number, scale in enumerate([1, 1.01, 1.02]):
            self.record(f"all/sync-{number}", "sync", waiting(scale), backend="mpich")
            self.record(f"all/solo-{number}", "solo", not_waiting(), backend="mpich")
        [row] = self.groups("speedup_goodput", "all")
        self.assert_near(row["value"], 1.5 * 1.01)
        self.assertLess(float(row["ci_low"]), 1.5)
        self.assertEqual(self.groups("speedup_goodput", "all", "all/sync-1"), [row])

    def test_plots_page_and_timeline(self):
        self.record("all/sync", "sync", waiting(), program="<b>=x")
        self.record("all/solo", "solo", not_waiting(), program="<b>=x")
        page = self.pcollsim("report", "all", "--format", "html")
        self.assertIn("33&nbsp;% of the time with sync", page)
        self.assertIn("sync: 4 steps in 120&nbsp;ms; solo: 6 steps in 120&nbsp;ms", page)
        self.assertEqual(page.count('<path class="late"'), 2)  # solo, wide and narrow
        self.assertRegex(page, r"&(lt|#60);b.{1,5}=x")
        self.pcollsim("report", "all/solo", "--plots", "plots", "--timeline", "timeline.json")
        self.assertEqual([row["share"] for row in read("plots/staleness.csv")], ["0.5", "0.5"])
        events = json.loads(Path("timeline.json").read_text())["traceEvents"]
        self.assertEqual(sum(event["name"] == "compute" for event in events), 2 * STEPS)

    def test_damaged_files(self):
        self.record("good", "solo", [steady(1, 1), steady(1, 1)])
        text = Path("good/rank-1.csv").read_text()
        for old, new, message in [
                ("1,3,1.000000000,0.000000000,3,3\n", "", "5:3: step is .*expected step 3"),
                (",3,3\n", ",2,3\n", "5:29: round is "),
                (",3,3\n", ",3,1\n", "5:31: taken_round is "),
                (",3,3\n", ",3,1e12\n", "5:31: taken_round is "),
                ("wait_s,round,taken_round", "a,b,c", "1:.* wait_s .*, nor round, taken_round")]:
            with self.subTest(new):
                Path("good/rank-1.csv").write_text(text.replace(old, new))
                self.assertRegex(self.refused("report", "good"), r"good/rank-1\.csv:" + message)
        self.assertIn("expected its directory", self.refused("report", "good/rank-0.csv"))

    def test_the_fewest_ranks_on_time_come_from_the_calls(self):
        self.record("sync", "sync", waiting())
        once_late = [[(own_s, 0, t, taken if t == 4 else t) for own_s, _, t, taken in calls]
                     for calls in not_waiting()]
        self.record("solo", "solo", once_late)
        self.assertEqual([float(row["value"]) for row in self.groups("active_min", "sync", "solo")],
                         [2, 1])

    def test_a_closed_recording_is_whole(self):
        file = Path(self.record("closed", "solo", [steady(1, 1), steady(1, 1)]), "rank-1.csv")
        file.write_text(file.read_text()[:-1])
        self.assertEqual(self.figures("closed")["skipped"], 0)
        file.write_text(file.read_text()[:-10])
        self.assertIn("rank-1.csv:42:1: the line is cut off", self.refused("report", "closed"))

    def test_unknown_rule_or_source(self):
        self.assertIn('recording.yaml:3:7: rule: "fast"; expected a rule',
                      self.refused("report", self.record("a", "fast", waiting())))
        self.assertIn("rule: missing", self.refused("report", self.record("b", None, waiting())))
        self.assertIn("expected libpcoll or pcoll_torch",
                      self.refused("report", self.record("c", "sync", waiting(), source="mine")))

    def test_the_baseline_with_the_nearest_own_times_is_chosen(self):
        for scale in 1, 1.04:
            self.record(f"all/sync-{scale}", "sync", waiting(scale), program=f"loop-{scale}")
        for scale in 1, 1.04:
            solo = self.record(f"solo-{scale}", "solo", not_waiting(scale))
            self.assert_near(self.value("speedup_goodput", "solo", "all", solo), 1.5)

    def test_all_missing_columns_are_named(self):
        Path("steps.csv").write_text("rank,step,compute_s,return_s,round,fresh\n0,0,1,2,0,1\n")
        self.assertIn("no column bucket in the header, nor arrive_s, taken_round, staleness, "
                      "active, bytes_sent, messages_sent, loss, lag\n",
                      self.refused("report", "steps.csv"))

    def test_plain_ddp_is_a_baseline(self):
        for name in "times", "real":
            shutil.copytree(SOURCE / "tests/data/shaped" / name, name)
        step_s = {name: max(sum(float(row["compute_s"]) + float(row["wait_s"]) for row in rows)
                            / len(rows) for rows in map(read, Path(name).glob("rank-*.csv")))
                  for name in ("times", "real")}
        [row] = self.groups("speedup_goodput", "times", "real")
        self.assert_near(row["value"], step_s["times"] / step_s["real"])

    def test_compare_advises_a_line_of_c(self):
        ranks = [[(own_s, 0.051 - own_s, t, t) for t in range(STEPS)
                  for own_s in [0.05 if t % 8 == rank else 0.01]] for rank in range(8)]
        text = self.pcollsim("compare", self.record("sync", "sync", ranks), "-o", "answer")
        self.assertRegex(text, r'\nstruct pcoll_options options = \{\.rule = "quorum \d+%"\};  /\*')
        self.assertNotRegex(text + self.errors + Path("answer/compare.html").read_text(),
                            "torch|h100|NCCL|FSDP|DDP")


unittest.main()
