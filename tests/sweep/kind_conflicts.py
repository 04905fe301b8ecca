"""Sweeps over kinds of which one refuses a setting. tests/matrix enumerates the single axes."""
import unittest

from commands import Case


class Conflicts(Case):
    def arguments(self, kinds, vary=None, stated=None, overrides=None, **sections):
        scenario = {"ranks": 4, "steps": 500, **sections,
                    "collective": {"kind": kinds[-1], "bytes": 4096, **(stated or {})}}
        if "train" in sections:
            del scenario["collective"]["bytes"]
        keys = {"scenario": scenario, "vary": {"collective.kind": kinds, **(vary or {})},
                **({"set": overrides} if overrides else {})}
        return "sweep", self.write("sweep.yaml", keys), "--list"

    def ids(self, *arguments, **named):
        listing = self.pcollsim(*self.arguments(*arguments, **named))
        return [line.split()[0] for line in listing.splitlines()]

    def refusal(self, *arguments, **named):
        return self.refused(*self.arguments(*arguments, **named))

    def test_each_kind_takes_only_its_own_axes(self):
        limits = {"workload.compute_limit": ["1ms", "2ms"]}
        outer = {"collective.outer.rate": [0.5, 1], "collective.outer.momentum": [0, 0.5]}
        self.assertEqual(self.ids(["sync", "drop-compute", "diloco"], {**limits, **outer}),
                         self.ids(["sync"]) + self.ids(["drop-compute"], limits)
                         + self.ids(["diloco"], outer))

    def test_a_setting_is_left_out_and_named_wherever_it_stands(self):
        key = "collective.max_staleness"
        right = self.ids(["backup-workers"]) + self.ids(["solo"], {key: [2]})
        for place in ({"vary": {key: [2]}}, {"stated": {"max_staleness": 2}},
                      {"overrides": {key: 2}},
                      {"vary": {key: [2]}, "stated": {"max_staleness": 3}, "overrides": {key: 4}}):
            self.assertEqual(self.ids(["backup-workers", "solo"], **place), right)
            self.assertRegex(self.errors, f"{key} is left out .*: backup-workers\n")

    def test_the_baseline_loses_it_quietly(self):
        self.assertEqual(len(self.ids(["mpi", "solo"], {"collective.buckets": [1, 2, 4]})), 4)
        self.assertEqual(self.errors, "")

    def test_a_value_that_no_run_takes_is_refused(self):
        for place in ({"vary": {"collective.cancel": [False, True]}}, {"stated": {"cancel": True}},
                      {"overrides": {"collective.cancel": True}}):
            self.assertIn("late: drop", self.refusal(["sync", "solo"], **place))

    def test_stated_keys_must_not_contradict_each_other(self):
        axes = {"collective.late": ["replace", "drop"], "collective.max_staleness": [1]}
        self.assertIn("nothing is stale", self.refusal(["sync", "solo"], axes))

    def test_a_kind_never_gets_another_job(self):
        self.assertIn("barrier", self.refusal(["backup-workers", "sync"], barrier=True))
        self.assertIn("power of two", self.refusal(["sync", "wagma"], {"ranks": [4, 6]}))

    def test_the_reason_does_not_depend_on_the_order(self):
        for kinds in ["sync", "majority"], ["majority", "sync"]:
            self.assertIn("all drawn ranks", self.refusal(kinds, {"collective.grace": ["1ms"]}))

    def test_a_key_is_left_out_with_the_key_that_it_needs(self):
        ids = self.ids(["sync", "topka"], gradients={"values": "student-t", "freedom": 9})
        self.assertEqual(self.errors, "")
        self.assertEqual(ids[:1], self.ids(["sync"]))


if __name__ == "__main__":
    unittest.main()
