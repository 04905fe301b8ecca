"""The manual shows the tables that the scripts in benchmarks print."""
import subprocess
import sys
import unittest

from commands import PCOLLSIM, SOURCE, Case, costly


def run(script, *arguments):
    return subprocess.run([sys.executable, "-B", SOURCE / "benchmarks" / script, *arguments],
                          text=True, capture_output=True)


class Tables(Case):
    maxDiff = None

    def assert_shown(self, page, script, *options):
        result = run(script, PCOLLSIM, *options)
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        blocks = (SOURCE / "docs/evidence" / page).read_text().split("\n\n")
        shown = {block.splitlines()[0]: block for block in blocks}
        for table in result.stdout.strip().split("\n\n"):
            self.assertEqual(shown[table.splitlines()[0]], table)

    def test_staleness(self):
        self.assert_shown("validation.md", "staleness.py")

    def test_ping_pongs(self):
        self.assert_shown("network-models.md", "networks.py", "--table", "ping-pongs")

    def test_a_missing_or_failing_program_is_named(self):
        for script in "staleness.py", "networks.py":
            for program, message in ("./absent", "no program './absent'"), ("false", "failed on"):
                result = run(script, program)
                self.assertNotEqual(result.returncode, 0)
                self.assertIn(message, result.stderr)

    @costly
    def test_networks(self):
        self.assert_shown("network-models.md", "networks.py")


class Predictions(Case):
    maxDiff = None
    assert_shown = Tables.assert_shown

    def test_predictions(self):
        self.assert_shown("network-models.md", "predictions.py")


if __name__ == "__main__":
    unittest.main()
