"""A function of the calling process is a policy."""
import os
import re
import time
import traceback
import unittest
from unittest import mock

from package import JOB, Case, pcollsim, read, steps
from pcollsim.policy import Wait


class Functions(Case):
    def test_a_constant_function_equals_its_rule_on_each_machine(self):
        for machine in "built-in", "smpi", "rounds":
            rounds = []
            run = pcollsim.run(JOB, machine=machine,
                               policy=lambda past: rounds.append(past.round) or Wait(3, 0.001))
            fixed = pcollsim.run(JOB, machine=machine,
                                 set={"collective.arrivals": 3, "collective.grace": "1ms"})
            self.assertEqual(steps(run), steps(fixed))
            self.assertEqual(rounds, list(range(12)))

    def test_the_past_is_that_of_the_run_and_the_decisions_replay_it(self):
        seen = []
        run = pcollsim.run(JOB, policy=lambda past: seen.append(past) or Wait(1 + past.round % 4))
        rows = {(int(row["rank"]), int(row["step"])): row for row in read(run.path / "steps.csv")}
        calls = [call for past in seen for call in past.calls]
        self.assertGreater(len(calls), 30)
        for call in calls:
            row = rows[call.rank, call.step]
            for name in "arrive_s", "compute_s":  # A question has whole nanoseconds.
                self.assertAlmostEqual(getattr(call, name), float(row[name]), delta=1e-9)
        self.assertEqual(seen[5].on_time, [r for r in range(4) if rows[r, 4]["fresh"] == "1"])
        self.assertEqual(steps(pcollsim.run(JOB, policy=run.path / "decisions.csv")), steps(run))

    def test_a_label_is_kept(self):
        labelled = {**JOB, "collective": {**JOB["collective"], "policy": "own"}}
        for scenario, overrides, label in ((JOB, {}, "python"), (labelled, {}, "own"),
                                           (JOB, {"collective.policy": "a b=1"}, "a b=1")):
            labels = set()
            pcollsim.run(scenario, set=overrides, policy=lambda past: labels.add(past.run.policy))
            self.assertEqual(labels, {label})

    def test_closures_of_the_same_code_have_different_digests(self):
        runs = [pcollsim.run(JOB, policy=lambda past: Wait(k)) for k in (1, 2)]
        digests = {re.search("^data: .*", (run.path / "manifest.yaml").read_text(), re.M)[0]
                   for run in runs}
        self.assertEqual(len(digests), 2)

    def test_the_time_limit_does_not_apply(self):
        with mock.patch.dict(os.environ, PCOLLSIM_POLICY_TIMEOUT="1e-9"):
            run = pcollsim.run(JOB, policy=lambda past: time.sleep(0.2 * (past.round == 1)))
        self.assertEqual(run.summary["steps"], 12)

    def test_an_exception_keeps_its_traceback(self):
        def broken(past):
            return Wait(min(1, 9 // (3 - past.round)))

        try:
            pcollsim.run(JOB, policy=broken, output="out")
            self.fail("the run succeeded")
        except pcollsim.Error as error:
            self.assertIn("round 3: ZeroDivisionError", str(error))
            self.assertEqual(traceback.extract_tb(error.__cause__.__traceback__)[-1].name, "broken")
        self.assert_nothing_is_left()

    def test_wrong_answers(self):
        for answer, message in (3, "round 0: .* a Wait or None, not 3"), (Wait(5), "^the policy: "):
            with self.fails(message):
                pcollsim.run(JOB, policy=lambda past: answer)
        with self.fails("does not apply"):
            pcollsim.run(JOB, set={"collective.kind": "sync"}, policy=lambda past: None)
        self.assert_nothing_is_left()


if __name__ == "__main__":
    unittest.main()
