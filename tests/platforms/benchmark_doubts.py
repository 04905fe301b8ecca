"""Commands heed what a benchmark says about itself, merge its runs, and question a slow fit."""
import os
import random
import re
import subprocess
import sys
import unittest
from pathlib import Path
from statistics import median

from commands import SOURCE, Case, one_line

MIB = 1 << 20
SIZE = 16 * MIB
JOB = "--benchmark-ranks=2", "--benchmark-nodes=2"
FIT = "platform", "job.yaml", "--fit=times.txt"


def table(times, datatype=None, validation=""):
    """The times are in microseconds, by size. A single number is the time of 16 MiB."""
    times = times if isinstance(times, dict) else {SIZE: times}
    return ((f"# Datatype: MPI_{datatype}.\n" if datatype else "")
            + f"# Size Avg Latency(us) {validation and 'Validation'}\n"
            + "".join(f"{size} {us:.2f} {validation}\n" for size, us in times.items()))


def osu(*arguments, library="MPI", **options):
    return f"# OSU {library} Allreduce Latency Test v7.4\n" + table(*arguments, **options)


def imb(us, ranks=2, idle="", defects=""):
    return (f"# Benchmarking Allreduce\n# #processes = {ranks}\n"
            + (idle and f"# ( {idle} waiting in MPI_Barrier)\n")
            + f"#bytes #repetitions t_min[usec] t_max[usec] t_avg[usec] {defects and 'defects'}\n"
            + f"{SIZE} 2 1.00 99999.00 {us:.2f} {defects}\n")


def nccl(times, wrong=(0, 0)):
    """The times are by datatype."""
    text = "# size count type redop root" + 2 * " time algbw busbw #wrong" + "\n"
    for datatype, us in times.items():
        result = f" {us:.1f}" + 2 * f" {SIZE / us / 1e3:.2f}"
        text += f"{SIZE} 4 {datatype} sum -1{result} {wrong[0]}{result} {wrong[1]}\n"
    return text


class Doubts(Case):
    def save(self, text, size=SIZE):
        Path("times.txt").write_text(text)
        self.write("job.yaml", {"ranks": 32, "collective": {"kind": "sync", "bytes": size}})

    def fit(self, text, *options, size=SIZE, nodes=2):
        self.save(text, size)
        self.text = self.pcollsim(*FIT, f"--benchmark-nodes={nodes}", *options)
        return float(re.search(r"(?m)^costs: {reduce: (.*)ns}$", self.text)[1])

    def check(self, text):
        self.save(text)
        return self.pcollsim("platform", "times.txt", "--check", *JOB)

    def compare(self, size=SIZE):
        return one_line(self.pcollsim(
            "compare", "{distribution: constant, value: 1s}", "--ranks=2", f"--gradient={size}",
            "--seeds=1", "--platform=times.txt", *JOB))

    def assert_all_say(self, text, phrase):
        self.assertIn(phrase, self.check(text))
        self.assertIn(phrase, self.compare())
        for command in FIT, ("platform", "times.txt", "--ranks=2", "--describe"):
            self.pcollsim(*command, *JOB)
            self.assertEqual(self.errors.count(phrase), 1, self.errors)

    def test_healthy_files_stay_quiet(self):
        other_test = osu(9, "CHAR", "Fail", library="MPI-CUDA").replace("Allreduce", "Bcast")
        for text in (osu(4100, "FLOAT"), osu(4100, "INT", "Pass"), other_test + osu(4100),
                     osu({1: 2, SIZE: 4000}, "CHAR") + table(4200, "FLOAT"),
                     "# MPI_Datatype : MPI_BYTE\n" + imb(4100, defects="0.00")):
            self.assertEqual((self.fit(text), self.errors), (0.2824, ""), text)

    def test_characters(self):
        for text, option in ((osu(7850, "CHAR"), "-T mpi_float"),
                             (osu(7850, "SIGNED_CHAR") + table({8: 2}, "FLOAT"), "-T mpi_float"),
                             ("# MPI_Datatype for reductions : MPI_CHAR\n" + imb(7850), "-red_")):
            for prefix in "", "[1,0]<stdout>:":
                self.assertEqual(self.fit(re.sub("(?m)^", prefix, text)), 0.7294)
                self.assertRegex(self.errors, f"warning: .*characters.*{option}")
                self.assertNotIn("copy_in", self.text)
        self.assert_all_say(osu(7850, "CHAR"), "summed characters (line 3)")

    def test_floats_win_where_datatypes_disagree(self):
        for integers in 4100, 7850, 2000:
            text = osu(7850, "CHAR") + table(integers, "INT") + table(4100, "FLOAT")
            self.assertEqual(self.fit(text), 0.2824)
            self.assertNotIn("warning", self.errors)
        self.assert_all_say(text, "floats are used (line 9)")
        self.assertRegex(self.check(2 * text + text.replace("4100", "9000")),
                         r"(?s)median of 3 runs.*16777216 +4100.0 us")
        self.assertRegex(self.check(nccl({"int8": 900, "half": 910, "float": 600})),
                         "16777216 +600.0 us")

    def test_gpus(self):
        cost = self.fit(osu(2000))
        for library in "MPI-CUDA", "MPI-CUDA MANAGED", "MPI-ROCM", "MPI-OPENACC", "NCCL":
            self.assertEqual(self.fit(osu(2000, library=library)), cost)
            self.assertRegex(self.errors, "warning: .* on GPUs.*h100-ndr")
        self.assertEqual(self.check(osu(2000, library="NCCL")), self.check(osu(2000)))

    def test_failed_validation(self):
        self.assertEqual(self.fit(osu(4100, validation="Fail")), 0.2824)
        self.assert_all_say(osu(4100, validation="Fail"), "failed its validation (line 3)")
        self.assertIn("validation", self.check(imb(4100, defects="0.95")))
        for wrong in (0, 7), (7, 0), (0, 0), ("N/A", "N/A"), (0, "012:30:45 other output"):
            self.assertEqual("validation" in self.check(nccl({"float": 600}, wrong)), 7 in wrong)

    def test_a_part_of_the_ranks(self):
        for idle in "1 additional process", "2 additional processes":
            text = imb(3000, idle=idle) + imb(8000, ranks=4)
            self.assert_all_say(text, "may have shared a node")
            self.assertNotIn("2 ranks on 2 nodes", self.errors)
        self.assertNotIn("--benchmark-ranks", self.refused(*FIT, "--benchmark-nodes=2"))
        self.fit(text, nodes=4)
        self.assertNotIn("warning", self.errors)

    def test_slow_links_are_not_taken_for_slow_memory(self):
        text = osu({64: 30, MIB: 1000, SIZE: 15800})
        self.assertEqual(self.fit(text), 1.6771)
        self.assertRegex(self.errors, r"warning: .*11 times.*platform.links \(aries\)")
        self.assertNotIn("copy_in", self.text)
        self.assertEqual((self.fit(text, "--set=platform={model: flat, links: 10gbe}"),
                          self.errors), (0.1549, ""))
        self.assertIn("platform.links: 10gbe", self.text)
        self.fit(text, size=64)
        self.assertIn("platform.links", self.errors)

    def test_latency_and_slow_memory_are_not_taken_for_slow_links(self):
        for times in {64: 30}, {64: 30, MIB: 300}:
            self.assertGreater(self.fit(osu(times), size=64), 100)
            self.assertEqual(self.errors, "")
        self.fit(osu(7850))
        self.assertIn("copy_out at 0.49ns", self.text)

    def test_one_slow_repetition(self):
        text = "".join(osu({MIB // 2: 160, MIB: us}) for us in (300, 302, 298, 900, 301, 299))
        self.assert_near(self.fit(text, size=MIB), 0.35, 0.01)
        self.assert_all_say(text, "median, which is used")

    def test_any_minority_of_outliers_leaves_the_median(self):
        for seed in range(30):
            rng = random.Random(seed)
            usual = rng.randint(2, 20)
            times = [rng.randint(4000, 4700) for _ in range(usual)]
            times += rng.choices([2000, 6000, 50000], k=rng.randint(1, usual - 1))
            rng.shuffle(times)
            tool = rng.choice([osu, imb])
            self.assertEqual(self.fit("".join(map(tool, times))), self.fit(osu(median(times))))

    def test_tables_without_a_majority_or_with_different_titles_are_refused(self):
        small = osu({MIB: 300, 2 * MIB: 600, 4 * MIB: 1200})
        for text in (2 * (osu(4000) + osu(5200)), osu(4000) + osu(6000) + osu(9000),
                     3 * small + osu(4000) + osu(9000), 2 * osu(9000, "CHAR") + osu(4000, "INT"),
                     osu(4000) + osu(9000, "FLOAT"), 2 * osu(4000) + imb(9000),
                     2 * osu(2000, library="MPI-CUDA") + osu(4000),
                     2 * imb(2000, idle="2 additional processes") + imb(4000)):
            self.save(text)
            self.assertIn("the tables disagree", self.refused(*FIT, *JOB))

    def test_jobs_that_disagree_only_at_small_sizes(self):
        phrase = "65536 bytes take 50.0 to 100.0 us, and 50.0 us is used"
        text = "".join(osu({65536: us}) for us in (50, 75, 100))
        self.assertEqual(self.fit(text, size=65536, nodes=8), 0.1972)
        self.assertIn(phrase, self.errors)
        text += 3 * osu({1024: 9, MIB: 300})
        for size in 1024, 50000, 80000, MIB:
            self.fit(text, size=size)
            self.assertEqual(phrase in self.errors, 1024 < size < MIB)
        self.assertIn(phrase, self.compare(65536))

    def test_copies_on_too_few_processors(self):
        for ranks, warning in ("1", "^$"), ("4", "4 ranks share 1 processor,"):
            result = subprocess.run(
                [sys.executable, SOURCE / "examples/copy_time.py", "65536", ranks],
                preexec_fn=lambda: os.sched_setaffinity(0, [min(os.sched_getaffinity(0))]),
                text=True, capture_output=True, check=True)
            self.assertRegex(result.stdout, r"^copy_in: \S+ns, copy_out: \S+ns$")
            self.assertRegex(result.stderr, warning)


unittest.main()
