"""The rows of --timeline, and the steps that a report's page draws."""
import html
import json
import random
import re
import unittest
from pathlib import Path

from commands import Case, lognormal, read

RANKS, STEPS = 2, 40


def picture(page):
    """Returns the wide drawing of the steps."""
    return re.search(r'<svg class="wide".*?</svg>', page, re.S)[0]


def title(page):
    return html.unescape(re.search('aria-label="([^"]*)"', picture(page))[1]).replace("\xa0", " ")


def numbers(page):
    return [int(number) for number in re.findall(r'class="in">(\d+)<', picture(page))]


def marks(page, fate):
    """Returns how many gradients have the mark, for each run that has any."""
    return [path.count("M") for path in re.findall(f'class="{fate}" d="([^"]*)"', picture(page))]


class Timelines(Case):
    def run_trace(self, name, milliseconds, warmup=1, **collective):
        Path("trace.csv").write_text("rank,step,seconds\n" + "".join(
            f"{rank},{step},{milliseconds(rank, step) / 1000}\n"
            for rank in range(RANKS) for step in range(STEPS)))
        self.write("job.yaml", {
            "ranks": RANKS, "steps": STEPS, "warmup": warmup,
            "collective": {"kind": name, "bytes": "1KiB", **collective},
            "workload": {"compute": {"distribution": "trace", "file": "trace.csv"}}})
        self.pcollsim("run", "job.yaml", "-o", name, "--force")

    def page(self, *operands):
        return self.pcollsim("report", *operands, "--format", "html")

    def test_every_row_has_its_own_id_and_name(self):
        self.pcollsim("run", "microbench", "-o", "run", *(
            f"--set={key}" for key in ["ranks=2", "steps=3", "collective.buckets=2",
                                       "output.messages=true"]))
        self.pcollsim("report", "run", "--timeline", "t.json")
        events = json.loads(Path("t.json").read_text())["traceEvents"]
        processes = {e["pid"]: e["args"]["name"] for e in events if e["name"] == "process_name"}
        threads = [e for e in events if e["name"] == "thread_name"]
        self.assertEqual(sorted([*processes, *(e["tid"] for e in threads)]), list(range(1, 17)))
        names = {(e["pid"], e["tid"]): (processes[e["pid"]], e["args"]["name"]) for e in threads}
        calls = [f"rank {rank}, bucket {bucket}" for rank in (0, 1) for bucket in (0, 1)]
        self.assertEqual({names[e["pid"], e["tid"]] for e in events if e["ph"] != "M"}, {
            *(("ranks", call) for call in calls),
            *(("helpers", f"helper of {call}") for call in calls), ("rounds", "bucket 0"),
            ("rounds", "bucket 1"), ("messages", "from rank 0"), ("messages", "from rank 1")})
        self.assertEqual([(e["name"], e["args"]["round"]) for e in events
                          if e["ph"] == "b" and e["cat"] == "round"],
                         [(f"bucket {bucket}", number) for number in range(3) for bucket in (0, 1)])

    def test_no_spans_overlap_as_doubles(self):
        rules = [{"kind": "sync"}, {"kind": "solo", "buckets": 3}, {"kind": "pipe-sgd"},
                 {"kind": "majority", "buckets": 2, "overlap": True}, {"kind": "wagma"},
                 {"kind": "backup-workers", "arrivals": 2}, {"kind": "parameter-server"},
                 {"kind": "local-sgd", "every": 2}]
        for seed, rule in enumerate(2 * rules):
            median = f"{10 ** random.Random(seed).uniform(-7, 2):.9f}s"
            self.write("job.yaml", {"ranks": 4, "steps": 20, "seed": seed,
                                    "collective": {**rule, "bytes": "12KiB"},
                                    "workload": {"compute": lognormal(median, 1)}})
            self.pcollsim("run", "job.yaml", "--set=output.trace=steps", "-o", "run", "--force")
            self.pcollsim("report", "run", "--timeline", "t.json")
            events = json.loads(Path("t.json").read_text())["traceEvents"]
            ends = {}
            for span in (event for event in events if event["ph"] == "X"):
                self.assertGreaterEqual(span["ts"], ends.get(span["tid"], 0), (seed, span))
                self.assertGreaterEqual(span["dur"], 0)
                ends[span["tid"]] = span["ts"] + span["dur"]
            calls = [row for row in read("run/steps.csv") if row["taken_round"] != "-3"]
            waits = [event for event in events if event["name"] == "wait"]
            for span, row in zip(waits, calls, strict=True):
                self.assertAlmostEqual(span["ts"], 1e6 * float(row["arrive_s"]), delta=0.001)
                self.assertAlmostEqual(span["ts"] + span["dur"], 1e6 * float(row["return_s"]),
                                       delta=0.002)

    def test_a_timeline_of_an_earlier_release_is_replaced(self):
        self.run_trace("sync", lambda rank, step: 10)
        Path("t.json").write_text(
            '{"displayTimeUnit":"ms","otherData":{"run":"old","clock":"simulated time"},'
            '"traceEvents":[\n{"ph":"M","pid":0,"name":"process_name","args":{"name":"ranks"}}\n]}')
        for _ in range(2):
            self.pcollsim("report", "sync", "--timeline", "t.json")
            self.assertEqual(json.loads(Path("t.json").read_text())["traceEvents"][0]["pid"], 1)

    def test_the_steps_are_measured_and_nearest_to_the_mean(self):
        # The mean is 20 ms. Only the warm-up and the steps 21 to 24 take that long.
        self.run_trace("sync", lambda rank, step: 20 if step < 4 or 20 <= step < 24
                       else 10 if step < 20 else 30, warmup=4)
        page = self.page("sync")
        self.assertEqual(title(page), "sync: 4 steps in 80 ms")
        self.assertEqual(numbers(page), [21, 22, 23, 24] * RANKS)
        self.assertNotIn("diamond", page)
        self.assertEqual(numbers(self.page("sync", "--warmup", "30")), [31, 32, 33, 34] * RANKS)
        self.assertIn("These steps belong to the warm-up", self.page("sync", "--warmup", "40"))

    def test_the_picture_agrees_with_the_headline_after_a_slow_start(self):
        for kind, keys in ("sync", {}), ("solo", {"sync_period": 8}):
            self.run_trace(kind, lambda rank, step: 1000 if rank == step == 0
                           else 30 if (rank + step) % 2 else 10, warmup=8, **keys)
        page = self.page("sync", "solo")
        self.assertIn("50&nbsp;% more goodput", page)
        self.assertEqual(title(page), "sync: 4 steps in 120 ms; solo: 6 steps in 120 ms")
        self.assertGreater(min(numbers(page)), 8)

    def test_late_and_lost_gradients_are_marked(self):
        # Rank 1 is 3 ms behind from the first step on.
        def times(rank, step):
            return 10 + 3 * (rank == 1 and step == 0)

        for keys, fate in ({}, "late"), ({"buckets": 3}, "late"), ({"late": "drop"}, "lost"):
            self.run_trace("solo", times, **keys)
            page = self.page("solo")
            self.assertEqual((marks(page, fate), len(marks(page, "late") + marks(page, "lost"))),
                             ([4], 1), keys)
            self.assertIn(f"marks a gradient that was {fate}.", page)

    def test_local_steps_miss_no_round(self):
        self.run_trace("local-sgd", lambda rank, step: 10, every=4)
        self.assertEqual(marks(self.page("local-sgd"), "late"), [])

    def test_skipped_steps_are_not_drawn(self):
        self.run_trace("solo", lambda rank, step: 21 if rank else 10, next_step="newest")
        page = self.page("solo")
        done = {int(row["step"]) + 1 for row in read("solo/steps.csv")
                if row["rank"] == "1" and row["taken_round"] != "-3"}
        drawn = numbers(page)
        [second] = [i for i in range(1, len(drawn)) if drawn[i] <= drawn[i - 1]]
        self.assertLessEqual(set(drawn[second:]), done)
        self.assertIn("it has skipped steps", page)
        self.assertRegex(page, r"only 7\d&nbsp;% of the work counts")
        self.assertTrue(marks(page, "late"))


if __name__ == "__main__":
    unittest.main()
