"""Every command that reads a gzip file refuses one that is cut off or damaged."""
import gzip
import shutil
import subprocess
import unittest
import zlib
from pathlib import Path

import commands

DATA, RELEASE = commands.SOURCE / "tests/data", commands.SOURCE / "tests/releases/1.2.0"
LOG = ("rank,step,compute_ms\n" + "".join(f"{rank},{step},{100 + 20 * rank + step % 3}\n"
                                          for step in range(12) for rank in range(2))).encode()
JOB = {"format": 2, "ranks": 4, "steps": 3, "collective": {"kind": "solo", "bytes": 64},
       "workload": {"compute": "1ms"}}
RUN = ["run", "job.yaml", "-o", "out", "--force"]
# A reader that stops at the end of its data would not meet a cut behind these bytes.
BLANKS = b"\n" * 300_000


def compress(text):
    """The writer flushes after each half, as a job does that logs while it runs."""
    packer, half = zlib.compressobj(wbits=31), text.index(b"\n", len(text) // 2) + 1
    first = packer.compress(text[:half]) + packer.flush(zlib.Z_SYNC_FLUSH)
    return first, first + packer.compress(text[half:]) + packer.flush()


class Case(commands.Case):
    def setUp(self):
        super().setUp()
        self.write("job.yaml", JOB)

    def assert_refuses(self, name, text, *arguments):
        flushed, whole = compress(text)
        Path(name).write_bytes(whole)
        self.pcollsim(*arguments)
        faulty = [whole[:n] for n in (1, 12, len(flushed), len(whole) - 8, len(whole) - 1)]
        faulty += [whole + whole[:1], whole + b"\x1e" + whole[1:], whole[:-8] + bytes(8)]
        faulty += [b"", bytes(300), b"\x1e" + whole[1:]] * name.endswith(".gz")
        for number, content in enumerate(faulty):
            Path(name).write_bytes(content)
            with self.subTest(name=name, number=number):
                self.assertRegex(commands.one_line(self.refused(*arguments)),
                                 rf"{Path(name).name}\b.* damaged or cut off")
        Path(name).write_bytes(whole)


class Logs(Case):
    def test_a_log_is_refused_wherever_it_was_cut(self):
        whole = compress(LOG)[1]
        for n in range(len(whole)):
            done = subprocess.run([commands.PCOLLSIM, "workload", "import", "-", "-o", "out.csv"],
                                  input=whole[:n], capture_output=True)
            self.assertEqual((done.returncode, Path("out.csv").exists()), (2, False), n)
            self.assertEqual(b"damaged or cut off" in done.stderr, n > 0, done.stderr)

    def test_members_are_read_as_one_file(self):
        Path("plain.csv").write_bytes(LOG)
        Path("log.csv.gz").write_bytes(b"".join(gzip.compress(LOG[i:i + 50])
                                                for i in range(0, len(LOG), 50)))
        for name in "plain.csv", "log.csv.gz":
            self.pcollsim("workload", "import", name, "-o", f"{name}.out")
        self.assertEqual(Path("log.csv.gz.out").read_text(), Path("plain.csv.out").read_text())

    @commands.costly
    def test_each_format(self):
        texts = {"utf-16.csv.gz": LOG.decode().encode("utf-16"),
                 "console.log.gz": (DATA / "samples/console.log").read_bytes(),
                 "lists.json.gz": (DATA / "samples/lists.json").read_bytes() + BLANKS,
                 "horovod.json.gz": (DATA / "import/profiles/horovod.json").read_bytes() + BLANKS,
                 "rank0.json.gz":
                 gzip.decompress((DATA / "import/profiles/rank0.json.gz").read_bytes()) + BLANKS}
        for name, text in texts.items():
            self.assert_refuses(name, text, "workload", "import", name, "-o", "out.csv",
                                "--times-are-compute")

    def test_the_file_of_one_rank_in_a_directory(self):
        times = b"step,compute_ms\n" + b"".join(b"%d,%d\n" % (n, 100 + n % 3) for n in range(30))
        Path("logs").mkdir()
        for rank in 0, 1:
            Path(f"logs/rank{rank}.csv.gz").write_bytes(gzip.compress(times))
        self.assert_refuses("logs/rank2.csv.gz", times, "workload", "import", "logs", "-o", "o.csv",
                            "--times-are-compute")

    @commands.costly
    def test_compare(self):
        self.assert_refuses("log.csv.gz", LOG, "compare", "log.csv.gz", "--seeds", "1", "--rules",
                            "solo", "--times-are-compute", "-o", "answer")


@commands.costly
class OtherFiles(Case):
    def test_data_files_of_a_scenario(self):
        for name, text, *settings in (
                ("trace.gz", LOG, "workload.compute={distribution: trace, file: trace.gz}"),
                ("values.gz", b"0.1\n0.2\n0.3\n0.4\n",
                 "workload.compute={distribution: empirical, file: values.gz, unit: 1ms}"),
                ("layers.csv", b"name,elements\na,100\nb,200\nc,300\n",
                 "collective={kind: solo, layers: layers.csv}"),
                ("star.gz", (RELEASE / "tables/star-4.csv").read_bytes(),
                 "collective.schedule_file=star.gz"),
                ("gradients.gz", b"step,rank,index,value\n0,0,5,1.5\n0,1,5,2.5\n0,2,1,1\n0,3,1,1\n",
                 "collective={kind: topka, elements: 1000}", "gradients.file=gradients.gz")):
            self.assert_refuses(name, text, *RUN, *(f"--set={setting}" for setting in settings))

    def test_a_plan(self):
        self.assert_refuses("plan.csv.gz", b"round,arrivals\n0,2\n1,1\n2,3\n", *RUN, "--machine",
                            "rounds", "--set=collective.policy=plan", "--policy", "plan.csv.gz")

    def test_a_benchmark(self):
        self.assert_refuses("imb.txt.gz", (DATA / "samples/imb.txt").read_bytes(), "platform",
                            "imb.txt.gz", "--check", "--benchmark-nodes", "8")

    def test_a_recording(self):
        shutil.copytree(DATA / "shaped/times", "times")
        for name in "times/rank-1.csv", "times/buckets.csv":
            self.assert_refuses(name, Path(name).read_bytes(), "workload", "import", "times", "-o",
                                "out.csv")

    def test_results(self):
        self.pcollsim(*RUN)
        self.sweep(JOB, {"ranks": [2, 4]})
        for name, operand in (("out/summary.csv", "out"), ("out/steps.csv", "out"),
                              ("out/rounds.csv", "out"), ("sweep/results.csv", None)):
            text = Path(name).read_bytes()
            Path(name).unlink()
            self.assert_refuses(f"{name}.gz", text, "report", operand or f"{name}.gz", "--detail")

    def test_a_sweep_repeats_a_run_whose_summary_is_cut_off(self):
        self.sweep(JOB, {"ranks": [2, 4]}, "--keep-runs")
        summaries = sorted(Path("sweep/runs").glob("*/summary.csv"))
        for summary, lost_bytes in zip(summaries, (0, 1), strict=True):
            whole = gzip.compress(summary.read_bytes())
            Path(f"{summary}.gz").write_bytes(whole[:len(whole) - lost_bytes])
            summary.unlink()
        self.sweep(JOB, {"ranks": [2, 4]}, "--keep-runs")
        self.assertEqual([summary.exists() for summary in summaries], [False, True])


if __name__ == "__main__":
    unittest.main()
