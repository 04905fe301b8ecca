"""Properties of the ranking, on random sweeps that vary choices. properties.py sets the seeds."""
import re
import shutil
import textwrap
import unittest
from collections import defaultdict
from pathlib import Path

from commands import first_paragraph, lognormal, read
from plot_case import write_table
from properties import Property, without_choices
from studies import TRAINING, Study, shuffled

CHOICES = {"collective.buckets": [1, 2, 8], "collective.every": [1, 2, 8],
           "collective.schedule": ["ring", "recursive-doubling", "rabenseifner"],
           "collective.in_place": [False, True], "collective.sync_period": [2, 4, 16],
           "workload.compute_limit": ["11ms", "13ms", "1s"]}
CASES = {"ranks": [4, 8], "workload.compute.sigma": [0.05, 0.4, 0.9], "costs.call": ["1us", "2ms"]}
VOID = re.compile("diverged|unequal-work")


def random_study(rng):
    base = {"ranks": 4, "steps": 32, "seed": rng.randrange(1000), "collective": {"kind": "solo"},
            "workload": {"compute": lognormal("10ms", rng.choice([0.05, 0.4, 0.9]))}}
    kinds, form = ["solo", "majority"], rng.choice(["rates", "sparse", "dense", "dense", "dense"])
    if form == "rates":
        base["train"] = {**TRAINING, "eval_every": 1, "target_loss": 2}
        base["collective"].update(result="in-order", sync_period=4)
        axes = {"train.rate": rng.sample([0.003, 0.05, 0.1, 0.2, 0.9], 3)}
        kinds.append("pipe-sgd")
    elif form == "sparse":
        base["collective"].update(bytes="16KiB", late="replace")
        base["platform"] = {"model": "flat", "node_bandwidth": rng.choice(["5MBps", "1GBps"])}
        axes = {"collective.sparse": ["none", "topka"]}
        kinds += ["dense", "topka"]
    else:
        base["collective"].update(bytes=rng.choice(["1MiB", "32MiB"]))
        axes = {key: rng.sample(CHOICES[key], 2)
                for key in rng.sample(sorted(CHOICES), rng.randint(1, 2))}
        if "collective.buckets" in axes and len(axes) == 1:
            base["collective"]["overlap"] = True
        if "workload.compute_limit" in axes:
            base["workload"]["compute_parts"] = 12
            kinds = ["drop-compute", "local-sgd"]
        else:
            kinds += ["local-sgd", "pipe-sgd"]
    axes.update(rng.sample(sorted(CASES.items()), rng.randint(0, 1)))
    rivals = rng.sample(kinds, 2)
    if "collective.sync_period" in axes and not {"solo", "majority"} & set(rivals):
        # Format 2 refuses this axis without a partial kind. An even seed selects format 1.
        base["seed"] -= base["seed"] % 2
    return Study(base, {"collective.kind": ["sync", *rivals], **axes}, rng.choice([1, 1, 3]))


class Setting:
    """A row of the report, with its figure recomputed from the runs."""

    def __init__(self, runs, has_target):
        def total(column):
            return sum(float(run.get(column) or 0) for run in runs)

        self.runs, self.kind = runs, runs[0]["kind"]
        self.is_plain = self.kind == "sync" and not (
            total("staleness_mean") or total("compute_dropped")
            or runs[0].get("collective.sparse") == "topka")
        self.is_valid = not total("target_missed") and not any(
            VOID.search(run["caveats"]) for run in runs)
        self.rate = self.is_valid and (len(runs) / total("time_to_target_s") if has_target
                                       else total("counted_share") / total("step_time_s"))


def read_cases(study):
    """Returns the valid references and rivals of each case that has a reference."""
    runs, cases = defaultdict(list), defaultdict(list)
    for run in read("sweep/results.csv"):
        runs[tuple(run[key] for key in study.axes)].append(run)
    for own in runs.values():
        cases[tuple(own[0].get(key) for key in CASES)].append(Setting(own, "train" in study.base))
    for settings in cases.values():
        bases = [one for one in settings if one.is_plain] or [
            one for one in settings if one.kind == "sync"]
        if any(one.is_valid for one in bases):
            yield bases, [one for one in settings if one not in bases and one.is_valid]


def fastest(settings):
    return max((one.rate for one in settings), default=0)


class Ranking(Property):
    maxDiff = None

    def finding(self, *operands):
        text = first_paragraph(self.pcollsim("report", *operands, "--detail"))
        return re.split(" Caveat | Note: ", text)[0]

    def claims(self, *operands):
        sentences = re.split(r"(?<=\.) ", without_choices(self.finding(*operands)))
        return [re.sub(r"; this .*|\.$| in these .*", "", one).replace("settings", "cases")
                for one in sentences if re.search(" leads in | (than|as) sync|^Keep", one)]

    def check_gain(self, said, cases, is_exact):
        kind, *ends, unit = re.search(
            r"(\S+) (?:gives|reaches the target loss) (?:(\S+) to )?(\S+) (%|times)", said).groups()
        quotients = [[one.rate / fastest(bases) for one in rivals if one.kind == kind]
                     for bases, rivals in cases]
        # A tie lets a less stale row represent its kind, and so does a wide interval.
        allowed = [value for own in quotients for value in own
                   if 1.02 * value >= max(own) or not is_exact]
        figures = [value if unit == "times" else 100 * (value - 1) for value in allowed]
        for end in set(ends) - {None, "up"}:
            self.assertIn(float(end), [float(f"{figure:.2g}") for figure in figures])
        wins = defaultdict(int)
        for bases, rivals in cases:
            least = max(fastest(rivals) / 1.02, 1.05 * fastest(bases))
            for winner in {one.kind for one in rivals if one.rate >= least}:
                wins[winner] += 1
        gaining = sum(fastest(rivals) >= 1.05 * fastest(bases) for bases, rivals in cases)
        counts = [*map(int, re.findall(r" in (\d+)", said.partition("Overall")[0]))]
        counts = counts if " leads in " in said else [wins[kind]]
        self.assertLessEqual(sum(counts), gaining)
        if is_exact:
            self.assertEqual((wins[kind], counts[0], sum(counts)),
                             (max(wins.values()), wins[kind], gaining))

    def check_text(self, study, cases):
        said = self.finding("sweep")
        best = max((fastest(rivals) / fastest(bases) for bases, rivals in cases), default=0)
        for sentence in re.split(r"(?<=\.) ", re.sub("; this [^.]*", "", said)):
            self.assertLessEqual(len(textwrap.wrap(sentence, 80)), 2, sentence)
        if said.startswith(("Keep", "No other kind")):
            self.assertLess(best, 1.05)
            self.assertEqual(said.startswith("Keep"), all(bases[0].is_plain for bases, _ in cases))
        elif said.startswith("Cannot tell"):
            self.assertTrue(study.seeds > 1 or "train" in study.base and best < 1.05, said)
        else:
            self.check_gain(without_choices(said), cases, study.seeds == 1)

    def check_slower_choices(self, study, cases, expected):
        """A row can lose its rank with the sync of its rate or its limit."""
        needs_partners = {"train.rate", "workload.compute_limit"} & set(study.axes)
        slower = [run for bases, rivals in cases for peers in (bases, rivals) for one in peers
                  if 1.1 * one.rate < fastest([peer for peer in peers if peer.kind == one.kind])
                  and one.is_valid and not (one.kind == "sync" and needs_partners)
                  for run in one.runs]
        write_table([run for run in read("sweep/results.csv") if run not in slower])
        shutil.copy("table.csv", "sweep/results.csv")
        self.assertEqual(self.claims("sweep"), expected)

    def check(self, rng):
        study = random_study(rng)
        self.run_file(study.file(), "sweep", "--keep-runs")
        cases, expected = list(read_cases(study)), self.claims("sweep")
        self.check_text(study, cases)
        self.assertEqual(self.claims(*shuffled(rng, Path("sweep/runs").iterdir())), expected)
        write_table(shuffled(rng, read("sweep/results.csv")))
        self.assertEqual(self.claims("table.csv"), expected)
        self.run_file(study.reordered(rng).file(), "other")
        self.assertEqual(self.finding("other"), self.finding("sweep"))
        if study.seeds == 1:  # With intervals, only the slower row may show a gain.
            self.check_slower_choices(study, cases, expected)

    def test_the_headline_compares_the_best_with_the_best(self):
        self.for_all(self.check)


if __name__ == "__main__":
    unittest.main()
