"""PCOLL_DELAYS gives the clock of hand-written sleeps, or the same refusal on all ranks."""
import os
import random
import re
import shlex
import shutil
import subprocess
import threading
import unittest
from pathlib import Path

import commands

MPI = os.environ.get("PCS_MPI", "smpi")
PROGRAM = Path(os.environ["PCS_BUILD"], f"tests/library/library_delayed-{MPI}")
HEADER = "rank,step,seconds\n"
DIGEST = "3dc421c26be3286c"  # Recordings store it, so that of table() must never change.
RULES = ["sync", "solo", "majority", "quorum 75%", "quorum 2 grace=1ms late=drop",
         "solo max_staleness=1", "majority late=replace sync_period=4", "quorum 1 drawn=2"]
SKIPPING = ["backup-workers", "solo next_step=newest", "majority next_step=newest"]


def seconds(rank, step):
    return (1000 + (rank + 3) * (step + 7) * 7919 % 9001) / 1e6


def rows(ranks=2, steps=8, form="{},{},{}\n"):
    return [form.format(rank, step, seconds(rank, step))
            for rank in range(ranks) for step in range(steps)]


def table(ranks=2, steps=8):
    return HEADER + "".join(rows(ranks, steps))


class Case(commands.Case):
    def launch(self, text, *options, ranks=2, file="delays.csv", rule="sync", **shape):
        """Returns the sorted lines of the ranks. The run is recorded in `run`."""
        if text is not None:
            Path(file).write_bytes(text if isinstance(text, bytes) else text.encode())
        if MPI == "smpi":
            self.pcollsim("platform", "cray-xc", f"--ranks={ranks}", "-o", "net.xml",
                          "--hostfile=hosts.txt")
            launcher = [os.environ["PCS_SMPIRUN"], "-platform", "net.xml", "-hostfile", "hosts.txt",
                        "--log=root.thres:warning", *options]
        else:
            launcher = os.environ["PCS_LAUNCHER"].split()
        for old in Path().glob("run*"):
            shutil.rmtree(old)
        done = subprocess.run(
            [*launcher, "-np", str(ranks), PROGRAM], text=True, capture_output=True,
            env={**os.environ, "RULE": rule, "PCOLL_DELAYS": file, "PCOLL_RECORD": "run",
                 **{key.upper(): str(value) for key, value in shape.items()}})
        self.warnings = re.findall("libpcoll: .*", done.stderr)
        lines = sorted(done.stdout.splitlines())
        self.assertEqual((done.returncode, len(lines)), (0, ranks), done.stdout + done.stderr)
        return lines

    def refusal(self, text, **more):
        [line] = set(self.launch(text, **more))
        self.assertRegex(line, "^-73 .*PCOLL_DELAYS")
        self.assertFalse(Path("run").exists())
        return line

    def digest(self, text, **more):
        self.launch(text, **more)
        return re.search('delays_digest: "(.*)"', Path("run/recording.yaml").read_text())[1]

    def own_times(self):
        return {(int(row["rank"]), int(row["step"])): float(row["compute_s"])
                for file in Path("run").glob("rank*.csv") for row in commands.read(file)}


class Simulated(Case):
    def assert_as_by_hand(self, *options, ranks, **shape):
        by_hand = self.launch(None, *options, file="", ranks=ranks, by_hand=1, **shape)
        self.assertNotIn("delays_digest", Path("run/recording.yaml").read_text())
        own_times = self.own_times()
        self.assertEqual(self.launch(table(ranks, 60), *options, ranks=ranks, **shape), by_hand)
        self.assertEqual(self.warnings, [])
        if shape.get("groups_n", 1) == 1:
            self.assertEqual(self.own_times(), own_times)

    def test_random_loops_have_the_clock_of_hand_written_sleeps(self):
        rules = RULES + SKIPPING
        for seed in range(7, 9) if "PCS_QUICK" in os.environ else range(8 * len(rules)):
            draw, rule = random.Random(seed), rules[seed % len(rules)]
            shape = {"rule": rule, "ranks": draw.randint(4, 9), "steps": draw.randint(2, 20),
                     "epochs": draw.randint(1, 3), "buckets": draw.randint(0, 3),
                     "vectors": 1 if rule in SKIPPING else draw.randint(1, 3),
                     "reopen": draw.randint(0, 1), "loss": draw.randint(0, 2),
                     "timeout": draw.choice([0, 0, 9]),
                     "groups_n": 1 if "grace" in rule else draw.choice([1, 1, 2])}
            with self.subTest(**shape):
                self.assert_as_by_hand(**shape)

    @commands.costly
    def test_all_groups_share_one_reading_of_the_file(self):
        os.mkfifo("pipe")  # A second reader would wait for ever.
        for options in [], ["-no-privatize"], ["--cfg=contexts/factory:thread"]:
            shape = {"ranks": 8, "groups_n": 4, "epochs": 2, "reopen": 1}
            threading.Thread(target=Path("pipe").write_text, args=[table(8)], daemon=True).start()
            self.assertEqual(self.launch(None, *options, file="pipe", **shape),
                             self.launch(table(8), *options, **shape))

    @commands.costly
    def test_a_sleep_adds_to_the_programs_own_and_is_no_part_of_the_timeout(self):
        self.launch(HEADER + "0,0,5\n1,0,5\n", steps=2, timeout=1, by_hand=1)
        self.assertAlmostEqual(self.own_times()[1, 1], 5 + seconds(1, 1), 6)

    @commands.costly
    def test_the_example_that_reads_the_table_itself_has_the_same_times(self):
        self.launch(table())
        expected = self.own_times()
        shutil.rmtree("run")
        subprocess.run([os.environ["PCS_SMPIRUN"], "-np", "2", "-platform", "net.xml",
                        PROGRAM.with_name("library_loop-smpi")], check=True, capture_output=True,
                       env={**os.environ, "RULE": "sync", "PCOLL_RECORD": "run"})
        for cell, own in expected.items():
            self.assertAlmostEqual(self.own_times()[cell], own, delta=2e-6)  # usleep() truncates.

    @commands.costly
    def test_the_third_pass_is_announced_once(self):
        for steps, warnings in (16, 0), (17, 1), (40, 1):
            self.launch(table(4), ranks=4, steps=steps, vectors=2)
            self.assertEqual(len(self.warnings), warnings)
        self.launch(table(), steps=20)
        self.assertAlmostEqual(self.own_times()[1, 19], seconds(1, 3), 6)

    @commands.costly
    def test_a_loop_behind_another_vector_gets_one_warning(self):
        for loss_steps, warnings in (15, 0), (16, 1):
            self.launch(table(4, 60), ranks=4, steps=20, epochs=3, loss=1, loss_steps=loss_steps)
            self.assertEqual(["close that vector first" in line for line in self.warnings],
                             [True] * warnings)

    def test_a_small_vector_that_counts_the_steps_gets_one_warning(self):
        even = HEADER + "".join(f"{rank},{step},0.01\n" for rank in range(2) for step in range(64))
        for shape, sleeps, warnings in (({"losses_per_step": 1}, 20, 0),
                                        ({"losses_per_step": 2}, 40, 1),
                                        ({"losses_before": 12}, 20, 1),
                                        ({"losses_per_step": 2, "loss_elements": 32}, 40, 1)):
            lines = self.launch(even, steps=20, loss=1, loss_steps=0, **shape)
            self.assert_near(lines[0].split()[1], 0.01 * sleeps, 0.01)
            self.assertEqual(["follow a small vector" in line for line in self.warnings],
                             [True] * warnings, shape)

    @commands.costly
    def test_the_digest_follows_the_values_alone(self):
        plain = self.digest(table())
        self.assertEqual(plain, DIGEST)
        for text in ("\ufeff" + table().replace("\n", "\r\n\r\n"), table()[:-1],
                     HEADER + "".join(random.Random(1).sample(rows(form="{},{},{:e}\n"), 16))):
            self.assertEqual(self.digest(text, file="other name.csv"), plain)
        self.assertNotEqual(self.digest(HEADER + "0,0,1\n1,0,2\n", steps=1),
                            self.digest(HEADER + "0,0,2\n1,0,1\n", steps=1))

    @commands.costly
    def test_bad_tables(self):
        for text, cause in [
                (None, "No such file"), ("", "is empty"), (HEADER, "is empty"),
                (table(3), "3 ranks, but the job has 2"), (table(1), "--ranks 2"),
                (table() + "1,3,0\n", "line 18 repeats rank 1, step 3"),
                (table() + "0,8,1\n", "rank 1, step 8 is missing"),
                (table() + "0,33554432,1\n", "limited to 67108864 rows"),
                *((f"{table()}0,8,{time}\n", "line 18 has the time")
                  for time in ("-1", "nan", "inf", "1e999")),
                *((table() + row, "line 18 is not")
                  for row in ("0,8", "0,8,", "0,8,1,1", "-1,8,1", "0,8,1\0", "0,8," + "0" * 300))]:
            self.assertIn(cause, self.refusal(text))

    @commands.costly
    def test_the_advised_command_converts_other_forms(self):
        plain = self.digest(table())
        shifted = HEADER + "".join(f"{rank + 1},{step + 1},{seconds(rank, step)}\n"
                                   for rank in range(2) for step in range(8))
        for text in (table().replace(",", ";").replace(".", ","), table().replace(",", "\t"),
                     table().encode("utf-16"), table().replace("\n", "\r"), "".join(rows()),
                     "step,rank,seconds\n" + "".join(rows(form="{1},{0},{2}\n")), shifted,
                     HEADER + "".join(rows(form='"{}","{}","{}"\n')), table() + "0,8,0.001\n"):
            line = self.refusal(text, file="Ann's $times.csv")
            self.pcollsim(*shlex.split(re.search("`pcollsim (workload import .*)`", line)[1]))
            self.assertEqual(self.digest(None, file="converted.csv"), plain, text)


class Real(Case):
    def test_each_rank_sleeps_at_least_for_its_times(self):
        self.assertEqual(self.digest(table(), rule="solo", steps=20, buckets=2), DIGEST)
        self.assertEqual((len(self.own_times()), len(self.warnings)), (40, 1))
        for (rank, step), own in self.own_times().items():
            self.assertGreater(own, seconds(rank, step % 8) - 1e-6)

    def test_ranks_with_other_tables_are_refused_together(self):
        Path("longer.csv").write_text(table(steps=9))
        for file, cause in ("", "only some"), ("longer.csv", "different"), ("gone", "No such"):
            self.assertIn(cause, self.refusal(table(), delays_of_rank_1=file))
        self.assertIn("only some", self.refusal(None, file="", delays_of_rank_1="longer.csv"))

    def test_the_programs_locale_does_not_matter(self):
        Path("comma").write_text('LC_NUMERIC\ndecimal_point ","\nthousands_sep ""\ngrouping -1\n'
                                 'END LC_NUMERIC\n')
        Path("ascii").write_text("CHARMAP\n" + "".join(
            f"<U{code:04X}> \\x{code:02x}\n" for code in range(128)) + "END CHARMAP\n")
        subprocess.run(["localedef", "-c", "-f", "./ascii", "-i", "./comma", "./xx"],
                       capture_output=True)
        self.assertEqual(self.digest(table(), own_locale=1, locpath=os.getcwd(), lc_all="",
                                     lc_numeric="xx"), DIGEST)


unittest.main()
