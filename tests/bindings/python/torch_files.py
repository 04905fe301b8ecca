"""pcoll_torch replaces files as the commands do. Its module for that needs no PyTorch."""
import os
import subprocess
import sys
import unittest
from pathlib import Path

from commands import SOURCE, Case
from permissions import FileRules

MODULE = SOURCE / "sim/bindings/python/pcoll_torch/files.py"


class Files(FileRules, Case):
    def call(self, statement, *launcher):
        program = f"import runpy; globals().update(runpy.run_path({str(MODULE)!r})); {statement}"
        return subprocess.run([*launcher, sys.executable, "-c", program], text=True,
                              capture_output=True)

    def replace(self, path, *launcher):
        done = self.call(f"write_atomically(Path('{path}'), 'new')", *launcher)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_a_link_stays_whether_its_file_exists_or_not(self):
        os.mkdir("paper")
        os.symlink("paper/table.csv", "link")
        for _ in range(2):
            self.replace("link")
            self.assertEqual(Path("paper/table.csv").read_text(), "new")
            self.write_text("paper/table.csv", "old")

    def test_a_circle_of_links_is_refused(self):
        os.symlink("link", "link")
        self.assertIn("OSError", self.call("write_atomically(Path('link'), 'new')").stderr)

    def test_a_descriptor_is_written_to_as_it_is(self):
        os.symlink("/dev/fd/3", "link")
        self.replace("link", "sh", "-c", '{ echo a >&3; "$@"; echo b >&3; } 3> log', "sh")
        self.assertEqual(Path("log").read_text(), "a\nnewb\n")

    def test_a_failure_leaves_the_old_file_and_no_draft(self):
        self.write_text("table.csv", "old")
        done = self.call("write_atomically(Path('table.csv'), 'new')",
                         "sh", "-c", 'ulimit -f 0; exec "$@"', "sh")
        self.assertIn("OSError", done.stderr)
        self.assertEqual([path.read_text() for path in Path().iterdir()], ["old"])

    def test_a_directory_appears_where_a_link_leads(self):
        os.symlink("real", "link")
        self.call("make_directory(Path('link'))")
        self.assertTrue(os.path.isdir("real"))


if __name__ == "__main__":
    unittest.main()
