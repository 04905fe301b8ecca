"""The catalogue names every kind and schedule, and the program runs each of its settings."""
import re
import unittest

from catalogue import rows_with
from commands import SOURCE, Case, lognormal, read

SETTINGS = [dict(pair.split(": ") for pair in text.split(", "))
            for row in rows_with("settings")
            for text in re.findall(r"`((?:kind|schedule): [^`]*)`", " ".join(row))]


class Settings(Case):
    def test_every_setting_runs(self):
        self.write("job.yaml", {"ranks": 8, "steps": 56,
                                "collective": {"kind": "sync", "bytes": "16KiB"},
                                "workload": {"compute": lognormal("1ms", 0.3)}})
        for keys in SETTINGS:
            with self.subTest(keys=keys):
                self.pcollsim("run", "job.yaml", "-o", "result", "--force",
                              *(f"--set=collective.{key}={value}" for key, value in keys.items()))
                [summary] = read("result/summary.csv")
                key = "kind" if "kind" in keys else "schedule"
                self.assertEqual(summary[key], keys[key])

    def test_every_kind_and_schedule_is_listed(self):
        for key, file in ("kind", "kinds/kinds.h"), ("schedule", "pcoll/schedule/schedule.h"):
            names = re.findall(r'(?m)^ +ROW\([^"]*"([^"]*)"', (SOURCE / "sim" / file).read_text())
            self.assertIn("sync" if key == "kind" else "ring", names)
            self.assertLessEqual(set(names), {keys.get(key) for keys in SETTINGS})


unittest.main()
