"""An output reaches the descriptor or the file that its name stands for, and a link stays one."""
import os
import resource
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, Case

JOB = {"ranks": 4, "steps": 16, "collective": {"kind": "solo", "bytes": "1KiB"},
       "workload": {"compute": "1ms"}}
REPORT = ["report", "one", "--format", "csv", "-o"]


class Targets(Case):
    def setUp(self):
        super().setUp()
        self.pcollsim("run", self.write("job.yaml", JOB), "-o", "one")
        self.table = self.pcollsim(*REPORT, "-")


class Descriptors(Targets):
    def shell(self, line, *command, code=0):
        done = subprocess.run(["sh", "-c", line, "sh", PCOLLSIM, *command], capture_output=True)
        self.assertEqual(done.returncode, code, done.stderr)

    def test_earlier_rows_stay_under_every_name_of_a_descriptor(self):
        os.symlink("/dev/fd/3", "link")
        os.symlink("/dev/fd", "folder")
        for output in ("/dev/stdout >>", "/dev/stderr 2>>", "/dev/fd/1 >>", "/dev/fd/3 3>>",
                       "/proc/self/fd/7 7>>", "/proc/thread-self/fd/3 3>>", "link 3>>",
                       "folder/3 3>>"):
            with self.subTest(output):
                self.write_text("all.csv", self.table)
                self.shell(f'"$@" {output} all.csv', *REPORT)
                self.assertEqual(Path("all.csv").read_text().count(self.table), 2)

    def test_the_descriptor_of_another_process_is_appended_to(self):
        with open(self.write_text("all.csv", self.table), "a") as file:
            self.pcollsim(*REPORT, f"/proc/{os.getpid()}/fd/{file.fileno()}")
        self.assertEqual(Path("all.csv").read_text(), 2 * self.table)

    def test_the_output_lies_between_the_other_lines_of_a_script(self):
        for command in (REPORT, ["report", "one", "--timeline"], ["workload", "job.yaml", "-o"],
                        ["platform", "aries", "--ranks", "4", "-o"],
                        ["platform", "aries", "--ranks", "4", "-o", "p.xml", "--hostfile"]):
            with self.subTest(command):
                self.shell('{ echo first >&3; "$@" /dev/fd/3; echo last >&3; } 3> log', *command)
                self.pcollsim(*command, "file")
                expected = f"first\n{Path('file').read_text()}last\n"
                self.assertEqual(Path("log").read_text(), expected)
                os.remove("file")

    def test_no_table_for_the_terminal_is_mixed_into_the_output(self):
        self.assertEqual(self.pcollsim("workload", "job.yaml", "-o", "/dev/stdout"),
                         self.pcollsim("workload", "job.yaml", "-o", "-"))

    def test_a_descriptor_that_cannot_be_written_is_refused(self):
        self.write_text("all.csv", self.table + "mine\n")
        self.shell('"$@" /dev/fd/3 3< all.csv', *REPORT, code=2)
        self.shell('"$@" /dev/fd/9 9>&-', *REPORT, code=2)
        self.assertEqual(Path("all.csv").read_text(), self.table + "mine\n")

    def test_an_input_is_refused(self):
        self.shell('"$@" /dev/stdout >> one/summary.csv', "report", "one/summary.csv", "-o", code=2)


class Links(Targets):
    def setUp(self):
        super().setUp()
        os.mkdir("paper")
        os.symlink("new", "paper/second")
        os.symlink("paper/second", "link")

    def test_the_file_appears_where_the_links_lead(self):
        self.pcollsim(*REPORT, "link")
        self.assertEqual(Path("paper/new").read_text(), self.table)
        self.assertTrue(os.path.islink("link") and os.path.islink("paper/second"))

    def test_a_writer_that_is_stopped_halfway_leaves_nothing_there(self):
        def limit_files():
            resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
            resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100))

        # Python ignores SIGXFSZ, so the write fails unless the signals are restored.
        for is_killed in False, True:
            done = subprocess.run([PCOLLSIM, *REPORT, "link"], capture_output=True,
                                  preexec_fn=limit_files, restore_signals=is_killed)
            self.assertNotEqual(done.returncode, 0)
            self.assertFalse(os.path.exists("paper/new"))

    def test_eight_writers_at_once_leave_one_whole_file(self):
        writers = [subprocess.Popen([PCOLLSIM, *REPORT, "link"]) for _ in range(8)]
        self.assertEqual([writer.wait() for writer in writers], [0] * 8)
        self.assertEqual(sorted(os.listdir("paper")), ["new", "second"])
        self.assertEqual(Path("paper/new").read_text(), self.table)

    def test_two_outputs_cannot_meet_behind_a_link(self):
        self.assertIn("two outputs", self.refused(*REPORT, "link", "--timeline", "paper/new"))

    def test_a_link_that_leads_to_no_folder_is_refused(self):
        for name, target in ("circle", "circle"), ("away", "unmounted/table.csv"):
            os.symlink(target, name)
            self.refused(*REPORT, name)
            self.refused("run", "job.yaml", "-o", name)
            self.assertEqual(os.readlink(name), target)

    def test_a_sweep_makes_its_folder_where_the_links_lead(self):
        self.pcollsim("sweep", self.write("w.yaml", {"scenario": "job.yaml"}), "-o", "link")
        self.assertTrue(os.path.isfile("paper/new/results.csv"))


if __name__ == "__main__":
    unittest.main()
