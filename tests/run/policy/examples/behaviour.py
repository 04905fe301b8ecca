"""The example policies, in simulated runs and on questions whose answers are worked out by hand."""
import runpy
import unittest

from commands import SOURCE, Case, lognormal, read
from pcollsim.policy import Past, RunInfo, Wait

EXAMPLES = SOURCE / "examples/policies"
CLASSES = {"adasync": "AdaSync", "deadline": "Deadline", "dynamic_backup": "DynamicBackup"}


def slower(ranks, steps, value):
    return {"distribution": "where", "ranks": ranks, "steps": steps,
            "of": {"distribution": "constant", "value": value}}


def answers(name, label, times=(), losses=(), ranks=4):
    """Asks one question for each row of compute times, or for each loss."""
    policy = runpy.run_path(str(EXAMPLES / f"{name}.py"))[CLASSES[name]]()
    run = RunInfo(dict(format=1, policy=label, ranks=ranks, steps=10, seed=1, arrivals=2))
    questions = [(row, None) for row in times] + [((), loss) for loss in losses]
    return [policy(Past(run, dict(round=number, time_s=0, on_time=[], loss=loss, calls=[
        [rank, number, 0, time] for rank, time in enumerate(row)])))
        for number, (row, loss) in enumerate(questions)]


class Runs(Case):
    def decisions(self, name, column, collective, delay=None, **keys):
        workload = {"compute": lognormal("10ms", 0.02), **({"delay": delay} if delay else {})}
        self.write("job.yaml", {"ranks": 8, "steps": 60, "collective": collective,
                                "workload": workload, **keys})
        self.pcollsim("run", "job.yaml", "--policy", EXAMPLES / f"{name}.py", "-o", "out")
        return {int(row["round"]): float(row[column] or 0) for row in read("out/decisions.csv")}

    def test_adasync_raises_the_quorum_as_the_loss_falls(self):
        quorums = list(self.decisions(
            "adasync", "arrivals", {"kind": "solo", "result": "in-order", "policy": "adasync"},
            train={"model": "hyperplane", "dimensions": 64, "points": 1024, "batch": 128,
                   "rate": 0.03, "eval_every": 4}).values())
        self.assertEqual(quorums, sorted(quorums))
        self.assertEqual(quorums[0], 1)
        self.assertGreaterEqual(len(set(quorums)), 4)

    def test_dynamic_backup_stops_waiting_for_ranks_that_become_slow(self):
        quorums = self.decisions(
            "dynamic_backup", "arrivals",
            {"kind": "backup-workers", "bytes": 64, "policy": "dynamic-backup window=5"},
            slower("0-1", "20-", "30ms"))
        self.assertEqual({quorums[number] for number in range(5, 20)}, {8})
        self.assertEqual({quorums[number] for number in range(40, 60)}, {6})

    def test_the_deadline_follows_the_times(self):
        grace = self.decisions(
            "deadline", "grace_s", {"kind": "solo", "bytes": 64, "policy": "deadline window=5"},
            slower("0-1", "20-39", "5ms"))
        for number, least, most in (19, 1e-4, 1e-3), (39, 4.5e-3, 6e-3), (59, 1e-4, 1e-3):
            self.assertTrue(least < grace[number] < most, (number, grace[number]))

    def test_a_wrong_label_ends_the_run_with_the_message(self):
        self.write("job.yaml", {"ranks": 4, "steps": 4, "collective": {
            "kind": "solo", "bytes": 64, "policy": "deadline percentil=9"}})
        self.assertIn("not `deadline percentil=9`", self.refused(
            "run", "job.yaml", "--policy", EXAMPLES / "deadline.py", "-o", "out"))


class Formulas(unittest.TestCase):
    def test_adasync(self):
        losses = [None, 36, 9, 4, 0.01, 0, 1e6]
        self.assertEqual(answers("adasync", "adasync", losses=losses, ranks=16),
                         [Wait(k) for k in (2, 2, 4, 6, 16, 16, 1)])
        self.assertEqual(answers("adasync", "adasync start=3", losses=[4, 1], ranks=16),
                         [Wait(3), Wait(6)])

    def test_adasync_needs_a_loss(self):
        with self.assertRaisesRegex(SystemExit, "set train.model"):
            answers("adasync", "adasync", losses=[None] * 10)

    def test_dynamic_backup(self):
        for noise, k in (0, 1), (1, 2), (2, 3), (2.9, 4), (9, 4):
            self.assertEqual(
                answers("dynamic_backup", f"dynamic-backup noise={noise}", [[], [9, 2, 5, 3]]),
                [Wait(4), Wait(k)], noise)
        self.assertEqual(answers("dynamic_backup", "dynamic-backup", [[0] * 4]), [Wait(4)])

    def test_dynamic_backup_forgets_what_has_left_the_window(self):
        times = [[1, 1, 1, 9], [1, 1, 1, 1], [1, 1, 1, 1]]
        self.assertEqual(answers("dynamic_backup", "dynamic-backup window=2", times),
                         [Wait(3), Wait(3), Wait(4)])

    def test_deadline(self):
        times = [[1, 2], [1, 2, 3, 9], [5, 5, 5, 5], [5, 5, 5, 5]]
        for label, graces in ("window=2", (8, 8, 0)), ("percentile=75 window=1", (2, 0, 0)):
            self.assertEqual(answers("deadline", f"deadline {label}", times),
                             [Wait(4)] + [Wait(1, grace, "first") for grace in graces])

    def test_wrong_labels(self):
        wrong = {"adasync": ["start=0", "start=5", "start=1.5", "start=two"],
                 "deadline": ["percentile=0", "percentile=101", "percentile=95%", "window=0"],
                 "dynamic_backup": ["noise=-1", "noise=", "window=2.5"]}
        for name, words in wrong.items():
            label = name.replace("_", "-")
            for word in words:
                with self.assertRaisesRegex(SystemExit, f"^{word.split('=')[0]} must be"):
                    answers(name, f"{label} {word}", [[]])
            for text in "other", f"{label} factor=2", f"{label} window 5":
                with self.assertRaisesRegex(SystemExit, f"the label must be .*, not `{text}`"):
                    answers(name, text, [[]])


unittest.main()
