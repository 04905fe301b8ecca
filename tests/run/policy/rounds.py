"""Rounds follow the answers of a policy, and its questions show exactly the past."""
import random
import unittest
from collections import Counter
from pathlib import Path

from commands import read
from policy_case import EXPONENTIAL, RANDOM, PolicyCase, answering, constant

MACHINES = "built-in", "smpi", "rounds"
OVERLAP = {"buckets": 3, "overlap": True}
TRAIN = {"model": "hyperplane", "dimensions": 8, "points": 240, "batch": 24, "eval_every": 2}

# A fixed rule, and the answer that makes it out of solo; without one, the policy keeps the rule.
RULES = [
    ({"kind": "quorum", "arrivals": 4, "grace": "2ms", "grace_from": "first"}, "4,0.002,first"),
    ({"kind": "solo"}, "1"),
    ({"kind": "quorum", "arrivals": 2, "grace": "1ms"}, "2,1e-3"),
    ({"kind": "quorum", "arrivals": 6}, "6,0.5"),
    ({"kind": "majority"}, None),
    ({"kind": "quorum", "drawn": 4, "arrivals": 2, "grace": "1ms"}, None),
    ({"kind": "backup-workers"}, None),
]
SETTINGS = [{}, {"sync_period": 5, **OVERLAP}, {"max_staleness": 2, "flush": True},
            {"late": "drop", "next_step": "newest"}, {"late": "replace", "buckets": 2},
            {"sync_period": 3}, {"sync_period": 2, "buckets": 4, "flush": True}]


class Checks(PolicyCase):
    def check_constant(self, machine, rule, answer, settings):
        fixed = self.job({**rule, **settings, "policy": "none"})
        expected = self.simulate(fixed, None, "fixed", machine)
        job = self.job({**({} if answer else rule), **settings})
        actual = self.simulate(job, self.program(constant(answer or "")), "asked", machine)
        self.assert_same(expected, actual)
        [first], [second] = read(expected / "summary.csv"), read(actual / "summary.csv")
        self.assertLessEqual({key for key in first if first[key] != second[key]},
                             {"run_id", "kind", "caveats"})

    def check_replay(self, machine, job):
        first = self.simulate(job, self.program(RANDOM), "first", machine)
        Path("policy").unlink()
        second = self.simulate(first / "scenario.yaml", first / "decisions.csv", "second", machine)
        self.assertNotIn("changed", self.errors)
        self.assert_same(first, second, [path.name for path in first.glob("*.csv")])

    def check_starts(self, result):
        """Each round starts by its own terms, as soon as the news has travelled."""
        arrivals = {(row["rank"], row["step"]): row["arrive_s"]
                    for row in self.rows(result / "steps.csv")}
        rounds = self.rows(result / "rounds.csv")
        for decision in read(result / "decisions.csv"):
            number = int(decision["round"])
            times = sorted(arrivals[int(rank), number] for rank in decision["ranks"].split())
            enough = times[int(decision["arrivals"]) - 1]
            timer = times[0] if decision["grace_from"] == "first" else enough
            due = max(enough, min(timer + float(decision["grace_s"]), times[-1]))
            self.assertGreaterEqual(rounds[number]["start_s"], due - 1e-9)
            self.assertLess(rounds[number]["start_s"], max(due, float(decision["time_s"])) + 2e-4)

    def check_questions(self, result, last_bucket=0):
        steps = [row for row in self.rows(result / "steps.csv")
                 if row["bucket"] == last_bucket and row["taken_round"] != -3]
        previous_s = 0
        for question in self.questions():
            now_s = question["time_s"]
            calls = sorted([row["rank"], row["step"], row["arrive_s"], row["compute_s"]]
                           for row in steps if previous_s <= row["arrive_s"] < now_s)
            self.assertEqual([call[:2] for call in question["calls"]], [call[:2] for call in calls])
            for shown, call in zip(question["calls"], calls):
                self.assertAlmostEqual(shown[2], call[2], 8)
                self.assertAlmostEqual(shown[3], call[3], 8)
            last = [row for row in steps if row["step"] == question["round"] - 1]
            self.assertEqual(question["on_time"], [row["rank"] for row in last if row["fresh"]])
            previous_s = now_s

    def ask_with_times(self, times, policy, machine, settings):
        Path("times.csv").write_text("rank,step,seconds\n" + "".join(
            f"{rank},{step},{seconds}\n" for (rank, step), seconds in times.items()))
        compute = {"distribution": "trace", "file": "times.csv"}
        job = self.job(settings, workload={"compute": compute})
        self.simulate(job, self.program(policy), "result", machine)
        return self.questions()

    def check_causality(self, machine, settings):
        """Work that begins after a question cannot change it."""
        draw = random.Random(1)
        times = {(rank, step): draw.expovariate(100) for rank in range(6) for step in range(24)}

        before = self.ask_with_times(times, RANDOM, machine, settings)
        shown = {(rank, step) for question in before[:13] for rank, step, *_ in question["calls"]}
        for key in times.keys() - shown:  # also the steps that are under way at the question
            times[key] *= 3
        after = self.ask_with_times(times, RANDOM, machine, settings)
        self.assertEqual(before[:13], after[:13])
        self.assertNotEqual(before[14:], after[14:])

    def check_random(self, seed):
        draw = random.Random(seed)
        ranks, settings = draw.choice([2, 3, 5, 8, 13]), draw.choice(SETTINGS)
        compute = {**EXPONENTIAL, "mean": draw.choice(["20us", "1ms", "10ms"])}
        job = self.job({**settings, "payload": "real"}, ranks=ranks, seed=seed,
                       workload={"compute": compute})
        own = self.simulate(job, self.program(RANDOM), "own")
        questions = self.questions()
        steps = self.rows(own / "steps.csv")
        # Each gradient is in one round or is accounted for, and the rounds counted the same ones.
        taken = {(row["taken_round"], row["bucket"], row["rank"]) for row in steps}
        givers = Counter(key[:2] for key in taken)
        for row in self.rows(own / "rounds.csv"):
            self.assertEqual(row["active"] + row["stale"], givers[row["round"], row["bucket"]])
        if "late" not in settings:
            self.assertLessEqual({row["taken_round"] for row in steps if row["taken_round"] < 0},
                                 set() if "flush" in settings else {-2})
        other = self.simulate(job, "policy", "other", "smpi")
        for mine, theirs in zip(steps, self.rows(other / "steps.csv"), strict=True):
            self.assertEqual(mine["taken_round"], theirs["taken_round"])
            self.assertAlmostEqual(mine["return_s"], theirs["return_s"], delta=1e-7)
        for mine, theirs in zip(questions, self.questions(), strict=True):
            self.assertEqual(mine["on_time"], theirs["on_time"])
            self.assertEqual([call[:2] for call in mine["calls"]],
                             [call[:2] for call in theirs["calls"]])


class Quick(Checks):
    def test_constant_policy_gives_the_bytes_of_the_fixed_rule(self):
        for machine in MACHINES:
            self.check_constant(machine, *RULES[0], SETTINGS[1])

    def test_replay_gives_the_bytes_of_its_run(self):
        for machine in MACHINES:
            self.check_replay(machine, self.job({"sync_period": 7, **OVERLAP}))

    def test_rounds_and_questions_are_as_documented(self):
        for machine in "built-in", "rounds":
            result = self.simulate(self.job({"sync_period": 7}), self.program(RANDOM), "r", machine)
            self.assertEqual([question["round"] for question in self.questions()],
                             [number for number in range(24) if number % 7 != 6])
            self.check_starts(result)
            self.check_questions(result)

    def test_later_compute_times_change_no_question(self):
        for machine in "built-in", "rounds":
            self.check_causality(machine, OVERLAP)

    def test_call_in_the_instant_of_a_question_waits_for_the_next(self):
        solo = "#!/bin/sh\n: > questions\n" + answering(
            'echo "$question" >> questions; echo "$round,1"')
        times = {(rank, step): 0.02 if rank else 0.01 for rank in range(6) for step in range(24)}
        now_s = self.ask_with_times(times, solo, "built-in", {})[1]["time_s"]
        for earlier_s, number in (5e-9, 1), (0.5e-9, 2):  # Times are shown to 1 ns.
            times[5, 0] = now_s - earlier_s
            questions = self.ask_with_times(times, solo, "built-in", {})
            self.assertIn([5, 0], [call[:2] for call in questions[number]["calls"]])
            now_s = questions[1]["time_s"]

    def test_loss_is_the_newest_that_all_ranks_have_measured(self):
        result = self.simulate(self.job(train=TRAIN), self.program(RANDOM), "result")
        measured = self.rows(result / "training.csv")
        for question in self.questions():
            known = [row["loss"] for row in measured if row["time_s"] < question["time_s"] - 1e-9]
            self.assertEqual(question["loss"], float(f"{known[-1]:.9g}") if known else None)
        self.assertGreater(len({question["loss"] for question in self.questions()}), 4)


class Long(Checks):
    def test_constant_policies(self):
        for machine in MACHINES:
            for i, (rule, answer) in enumerate(RULES):
                for settings in SETTINGS if machine != "smpi" else [SETTINGS[i % len(SETTINGS)]]:
                    if rule["kind"] == "backup-workers" and "max_staleness" in settings:
                        continue
                    with self.subTest(machine=machine, rule=rule, settings=settings):
                        self.check_constant(machine, rule, answer, settings)

    def test_replay_with_training(self):
        for machine in "built-in", "smpi":
            self.check_replay(machine, self.job({"sync_period": 4}, train=TRAIN))

    def test_questions_with_buckets_and_late_gradients(self):
        for settings in SETTINGS:
            with self.subTest(settings):
                result = self.simulate(self.job(settings), self.program(RANDOM), "result")
                self.check_questions(result, settings.get("buckets", 1) - 1)

    def test_causality(self):
        for machine in MACHINES:
            for settings in {}, OVERLAP, {"late": "drop", **OVERLAP}, {"max_staleness": 1}:
                with self.subTest(machine=machine, settings=settings):
                    self.check_causality(machine, settings)

    def test_random_policies_conserve_gradients_and_agree_with_smpi(self):
        for seed in range(1, 25):
            with self.subTest(seed):
                self.check_random(seed)

    def test_random_policies_give_all_ranks_the_same_weights(self):
        for seed in range(1, 9):
            job = self.job({"result": "in-order", "flush": True, "type": "float64"}, train=TRAIN,
                           seed=seed)
            result = self.simulate(job, self.program(RANDOM), "result")
            [summary] = read(result / "summary.csv")
            for key in "weights_distance", "lost", "left_over":
                self.assertEqual(float(summary[key]), 0, key)

    def test_question_larger_than_a_pipe(self):
        job = self.job(ranks=4096, steps=4)
        result = self.simulate(job, self.program(RANDOM), "result", "rounds")
        self.check_questions(result)
        self.check_replay("rounds", job)


if __name__ == "__main__":
    unittest.main()
