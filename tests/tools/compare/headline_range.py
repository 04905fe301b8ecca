"""The headline of compare has one range, which holds the long-run gain of drawn jobs.

The long-run gain is that of a far longer log of the same job, on its true network. PCS_JOBS gives
the number of short logs, and PCS_SEED the first seed. If 95 % of all headlines are right, 300 logs
fail by chance with a probability of 0.03 %, and the default of 6 logs only checks the form.
"""
import collections
import html
import os
import random
import re
import unittest
from pathlib import Path

from recordings import Case, commands, draw_times, write_log

JOBS = int(os.environ.get("PCS_JOBS", 6))
FIRST_SEED = int(os.environ.get("PCS_SEED", 1))
HELD_SHARE_MIN, JOBS_FOR_SHARE = 0.9, 100
LONG_RUN_STEPS = 3200
# The sigma of a step of 200 ms, the share of pauses of 400 ms, and the factor of rank 1.
KINDS = {"rare pauses": (0.1, 0.03, 1), "lognormal": (0.25, 0, 1), "slow rank": (0.1, 0, 1.3)}
LINKS = "{{model: gpus, gpus: 1, inside: [1us + 2000GBps], between: [20us + {}GBps]}}"
PLATFORMS = ["h100-ndr", "h100-ndr", LINKS.format(5), LINKS.format(1.25)]
RANGE = r"(-?[\d.]+) to (-?[\d.]+) (%|times)"


def write_job(name, kind, ranks, steps, seed, is_repaired=False):
    sigma, share, factor = KINDS[kind]
    times = draw_times(ranks, steps, 0.2, sigma, 0.4, share, seed)
    for row in [] if is_repaired else times:
        row[1] = (factor * row[1][0], row[1][1])
    return write_log(name, times)


class Headline(Case):
    def read_headline(self):
        """Returns the row that the headline is about, its range, and half of its last digit."""
        headline = self.text.split(". ")[0]
        page = re.sub("<.*?>", "", Path("compare.html").read_text())
        page = commands.one_line(html.unescape(page))
        rules = [name for name, row in self.rows.items() if row["role"] == "rule"]
        rule = (self.advised or {"Fix": "sync evened out", "Even": "sync balanced"}.get(
            headline.split()[0]) or max(rules, key=lambda n: self.figure(n, "more_samples_high")))
        low, high = (self.figure(rule, f"more_samples_{end}") for end in ("low", "high"))
        if self.advised:
            self.assertGreaterEqual(low, 0, headline)
        if bound := re.search(r"gains (?:(\d+) % at most|nothing)", headline):
            self.assertIn(headline, page)
            return rule, -1, int(bound[1] or 0) / 100, 0.005
        # Ends that look the same are printed once.
        ranges = re.findall(RANGE, re.sub(r"\(([\d.]+) (%|times)\)", r"\1 to \1 \2",
                                          re.sub("ranks .*?:", "", headline)))
        self.assertEqual(len(ranges), 1, headline)
        *ends, unit = ranges[0]
        self.assertIn(f"{' to '.join(dict.fromkeys(ends))} {unit}", page)
        ends = [float(end) / 100 if unit == "%" else float(end) - 1 for end in ends]
        rounding = 0.005 if unit == "%" else 0.05
        for printed, exact in zip(ends, (low, high)):
            self.assertAlmostEqual(printed, exact, delta=1.001 * rounding, msg=headline)
        return rule, *ends, rounding

    def compare_long_run(self, kind, ranks, platform, rule="solo", is_repaired=False):
        log = Path(f"{kind} {ranks} {is_repaired}.csv")
        if not log.exists():
            write_job(log, kind, ranks, LONG_RUN_STEPS, 0, is_repaired)
        self.compare(log, "--platform", platform, "--gradient=400MB", "--seeds=1",
                     "--machine=rounds", "--rules", "solo" if rule.startswith("sync") else rule)
        return self.figure("sync", "step_s")

    def long_run_gain(self, kind, ranks, platform, rule):
        step_s = self.compare_long_run(kind, ranks, platform, rule)
        if rule == "sync evened out":
            return step_s / self.compare_long_run(kind, ranks, platform, is_repaired=True) - 1
        return self.figure(rule, "more_samples")

    def test_the_range_holds_the_long_run_gain(self):
        gains, counts = {}, collections.defaultdict(list)
        for seed in range(FIRST_SEED, FIRST_SEED + JOBS):
            draw = random.Random(seed)
            kind, is_stated = list(KINDS)[seed % 3], seed % 2 == 0
            ranks = draw.choice([4, 8, 16, 32] if JOBS >= JOBS_FOR_SHARE else [4, 8])
            steps, platform = draw.choice([40, 100, 200]), draw.choice(PLATFORMS)
            # The importer's test for waiting would refuse a few of these logs by chance.
            self.compare(write_job("log.csv", kind, ranks, steps, seed), "--machine=rounds",
                         "--times-are-compute",
                         *(["--platform", platform, "--gradient=400MB"] if is_stated else []))
            rule, low, high, rounding = self.read_headline()
            if JOBS < JOBS_FOR_SHARE:
                continue
            job = kind, ranks, platform, rule
            if job not in gains:
                gains[job] = self.long_run_gain(*job)
            is_held = low - rounding <= gains[job] <= high + rounding
            if not is_held:
                print(f"seed {seed}, {job}: {gains[job]:.3f} is outside {low:.2f} to {high:.2f}")
            for group in "all", kind, f"{ranks} ranks", f"{steps} steps", f"stated: {is_stated}":
                counts[group].append(is_held)
        for group, held in sorted(counts.items()):
            print(f"{group}: {sum(held)} of {len(held)}")
        self.assertGreaterEqual(sum(counts["all"]), HELD_SHARE_MIN * len(counts["all"]))

    def test_a_rule_that_may_lose_is_not_advised(self):
        """Three pauses make the gain, and a resample without them shows the cost of the rule."""
        times = draw_times(4, 40, 0.2, 0.01)
        times[7][2] = times[8][1] = times[9][0] = (0.2, 0.8)
        self.compare(write_log("log.csv", times), "--rules=quorum 75%", "--platform=a100-hdr",
                     "--gradient=2GB")
        rule, low, _, _ = self.read_headline()
        self.assertGreater(self.figure(rule, "more_samples"), 0.05)
        self.assertLess(low, 0)
        self.assertIsNone(self.advised)
        self.assertRegex(self.lines[0], "^Keep waiting for all: a gain is not certain")
        self.assertNotIn("attach(", self.text)


class MissingFigures(Case):
    def test_a_limit_that_drops_all_work_is_refused(self):
        """Under the second limit, only some seeds finish a part."""
        for limit in "1us", "1.9ms":
            workload = {"compute": commands.lognormal("10ms", 0.3), "compute_parts": 2,
                        "compute_limit": limit}
            job = {"ranks": 4, "collective": {"kind": "solo", "bytes": 4096}, "workload": workload}
            self.assert_refused("job.yaml: no gain exists.*compute_limit drops all work",
                                self.write("job.yaml", job))

    def test_a_job_without_computation_has_only_finite_figures(self):
        self.compare("{distribution: constant, value: 0}", "--ranks=4", "--gradient=0")
        for text in self.text, Path("compare.html").read_text(), Path("compare.csv").read_text():
            self.assertNotRegex(text, r"\b(nan|inf)\b")


if __name__ == "__main__":
    unittest.main()
