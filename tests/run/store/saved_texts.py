"""Files give the same result however an editor has saved them, or a message with the cause."""
import codecs
import random
import shutil
import unittest
from pathlib import Path

from commands import Case, lognormal, read
from edited_results import rewrite

JOB = {"format": 2, "ranks": 4, "steps": 200, "collective": {"kind": "solo", "bytes": "1KiB"},
       "workload": {"compute": lognormal("1ms", 0.4)}}
ENCODINGS = (lambda text: codecs.BOM_UTF8 + text.encode(),
             lambda text: codecs.BOM_UTF16_LE + text.encode("utf-16-le"),
             lambda text: codecs.BOM_UTF16_BE + text.replace("\n", "\r\n").encode("utf-16-be"),
             lambda text: text.replace("\n", "\r").encode())


class SavedTexts(Case):
    def setUp(self):
        super().setUp()
        self.pcollsim("run", self.write("job.yaml", JOB), "-o", "run")

    def time_of(self, *settings):
        self.pcollsim("run", "job.yaml", "-o", "other", "--force", "--set=steps=2",
                      *(f"--set={setting}" for setting in settings))
        return read("other/summary.csv")[0]["sim_time_s"]

    def test_a_host_file(self):
        text = Path(shutil.copy("run/hosts.txt", ".")).read_text()
        for settings in (["placement=file", "platform.placement_file=hosts.txt"],
                         ["platform.file=run/platform.xml", "platform.hostfile=hosts.txt"]):
            self.write_text("hosts.txt", text)
            expected = self.time_of(*settings)
            for encode in ENCODINGS[1], ENCODINGS[2]:
                Path("hosts.txt").write_bytes(encode(text))
                self.assertEqual(self.time_of(*settings), expected)

    def test_the_steps_of_a_run(self):
        file = Path("run/steps.csv")
        text = file.read_text()
        expected = [self.pcollsim("report", operand, "--format=csv") for operand in ("run", file)]
        for encode in *ENCODINGS, lambda text: text.upper().encode():
            file.write_bytes(encode(text))
            self.assertEqual([self.pcollsim("report", operand, "--format=csv")
                              for operand in ("run", file)], expected)
        file.write_bytes(ENCODINGS[-1](text)[:-1])
        self.assertIn("steps.csv:801:", self.refused("report", "run"))

    def test_an_unfinished_run_may_have_an_empty_file(self):
        for name in "summary.csv", "manifest.yaml":
            Path("run", name).unlink()
        self.write_text("run/rounds.csv", "")
        self.assertIn("solo", self.pcollsim("report", "run", "--partial"))

    def test_a_sweep_keeps_every_character_of_a_note(self):
        notes = ["\xa0end\xa0", "a\ufeffb", ' two\nlines, "quoted" ']
        self.pcollsim("sweep", "job.yaml", "--repeat=3", "-o", "sweep")
        rewrite("sweep/results.csv", lambda number, cells: cells + [["note", *notes][number]])
        self.pcollsim("sweep", "sweep", "--repeat=4")
        self.assertEqual([row["note"] for row in read("sweep/results.csv")], [*notes, ""])

    def test_joined_files_have_marks_at_any_place_of_a_buffer(self):
        file, draw = Path("run/steps.csv"), random.Random(1)
        lines, expected = file.read_text().splitlines(True), self.pcollsim("report", "run")
        for _ in range(5):
            file.write_text("".join("\ufeff" * draw.randint(0, 90) + line for line in lines),
                            encoding="utf-8")
            self.assertEqual(self.pcollsim("report", "run"), expected)

    def test_a_platform_with_a_mark_is_refused(self):
        for encode in ENCODINGS[:3]:
            Path("marked.xml").write_bytes(encode(Path("run/platform.xml").read_text()))
            self.assertIn("marked.xml:1: a byte order mark",
                          self.refused("run", "job.yaml", "--set=platform.file=marked.xml",
                                       "--set=platform.hostfile=run/hosts.txt"))


if __name__ == "__main__":
    unittest.main()
