"""`pcollsim info keys` starts with one screen that names every section and only real keys."""
import os
import re
import subprocess
import unittest
from pathlib import Path


def info(word):
    return subprocess.run([Path(os.environ["PCS_BUILD"], "pcollsim"), "info", word], check=True,
                          text=True, capture_output=True).stdout


def keys_in(text):
    return re.findall(r"(?m)^  ([a-z_.]+)$", text)


class Overview(unittest.TestCase):
    def setUp(self):
        text = info("keys")
        self.overview = text[:text.index("  format\n")]
        self.keys = keys_in(text)
        self.sections, self.most_used = (re.findall(r"(?m)^  (\S+)  +\S", part)
                                         for part in self.overview.split("\n\n")[:2])

    def test_it_fits_one_screen(self):
        lines = self.overview.splitlines()
        self.assertLessEqual(len(lines), 24)
        self.assertLessEqual(max(map(len, lines)), 80)

    def test_every_section_is_named_and_can_be_printed(self):
        self.assertEqual(set(self.sections), {key.split(".")[0] for key in self.keys if "." in key})
        for section in self.sections:
            wanted = [key for key in self.keys if key.startswith(section + ".")]
            self.assertEqual([key for key in keys_in(info(section)) if key in wanted], wanted)

    def test_the_format_is_a_key_of_scenarios_and_of_sweeps(self):
        self.assertIn("format", self.most_used)
        self.assertEqual(keys_in(info("format")), ["format"])
        self.assertIn("a key of sweep files", info("format"))

    def test_its_keys_and_commands_exist(self):
        self.assertIn("collective.kind", self.most_used)
        self.assertLessEqual(set(self.most_used), set(self.keys))
        for word in re.findall(r"pcollsim info ([a-z_.]+)", self.overview):
            self.assertTrue(info(word))


if __name__ == "__main__":
    unittest.main()
