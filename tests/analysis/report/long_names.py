"""Users' names, labels and paths appear whole, or shortened with a mark and still distinct."""
import html
import json
import random
import re
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, SOURCE, Case, lognormal, read

STEMS = ["llama3-70b-pretrain-20261226-a100-80gb-useast-worker-", "n" * 230 + "-worker-"]
JOB = {"ranks": 4, "steps": 20, "collective": {"kind": "sync", "bytes": "1KiB"}}


def text_of(page):
    return html.unescape(re.sub("<[^>]*>", "", Path(page).read_text("utf-8")))


def draw_rows(hosts, slow=(10, 12)):
    draw = random.Random(1)
    return [(host, step, round(draw.gauss(100, 2) * (1.5 if number in slow else 1), 3))
            for step in range(60) for number, host in enumerate(hosts)]


def write_csv(name, header, rows):
    Path(name).write_text("".join(",".join(map(str, row)) + "\n" for row in [header, *rows]))
    return name


class Compare(Case):
    def compare(self, *arguments):
        return " ".join(self.pcollsim("compare", *arguments, "--rules", "solo", "--seeds", "1")
                        .split())

    def test_the_slow_hosts_are_named_in_every_form_of_log(self):
        for stem in STEMS:
            hosts = [f"{stem}{number}" for number in range(16)]
            rows = draw_rows(hosts)
            Path("log.jsonl").write_text("".join(
                json.dumps({"host": host, "step": step, "compute_ms": ms}) + "\n"
                for host, step, ms in rows))
            Path("console.log").write_text("".join(
                f"host={host} step={step} compute_time={ms}ms\n" for host, step, ms in rows))
            for log in (write_csv("log.csv", ["host", "step", "compute_ms"], rows), "log.jsonl",
                        "console.log"):
                headline = f"Fix ranks {stem}10 and {stem}12: "
                self.assertIn(headline, self.compare(log), log)
                self.assertIn(headline, text_of("compare.html"))
                self.assertIn(f"Ranks {stem}10 and {stem}12 are slow", text_of("compare.html"))

    def test_shortened_names_in_pictures_stay_distinct(self):
        hosts = [f"{word}-{'x' * 60}-1" for word in ("east", "west", "north", "south")]
        self.compare(write_csv("log.csv", ["host", "step", "compute_ms"], draw_rows(hosts, [2])))
        drawings = re.findall("<svg.*?</svg>", Path("compare.html").read_text("utf-8"), re.S)
        labels = [set(re.findall(">([^<>]*…[^<>]*)</text>", drawing)) for drawing in drawings]
        self.assertEqual([len(each) for each in labels[:2]], [4, 4])  # the two timelines

    def test_files_and_columns(self):
        column, name = "x" * 200 + "_compute_ms", "f" * 240 + ".csv"
        self.compare(write_csv(name, ["rank", "step", column], draw_rows(range(4))))
        self.assertIn(f"{name}: column {column}", self.errors)
        self.assertIn(f"{name} · 4 ranks", text_of("compare.html"))

    def test_a_real_run(self):
        recordings, name = SOURCE / "tests/releases/1.2.0/recordings", "r" * 250
        Path(name).symlink_to(recordings / "real")
        text = self.compare(recordings / "times", "--measured", name)
        self.assertIn(f"Gain of {name} over the first row", text)
        self.assertIn(f"{name}: quorum 2", text)

    def test_the_suspect_of_a_refused_log(self):
        draw, stem = random.Random(1), STEMS[1]
        rows = [(f"{stem}{rank}", step, round(level + draw.gauss(0, 0.2) - 60 * (rank == 3), 3))
                for step in range(60) for level in [draw.gauss(200, 15)] for rank in range(8)]
        log = write_csv("log.csv", ["host", "step", "compute_ms"], rows)
        done = subprocess.run([PCOLLSIM, "compare", log], capture_output=True, text=True)
        self.assertIn(f"The suspect is rank {stem}3, whose", " ".join(done.stdout.split()))

    def test_a_missing_host(self):
        stem = STEMS[1]
        hosts = [f"{stem}{number}" for number in (0, 1, 3, 5, 7, 8, 9)]
        text = self.compare(write_csv("log.csv", ["host", "step", "compute_ms"], draw_rows(hosts)))
        self.assertIn(f"ranks {stem}2, {stem}4, {stem}6 are missing", text)


class Report(Case):
    def test_labels_that_differ_at_their_ends(self):
        files = [write_csv(f"{'t' * 240}-{end}.csv", ["rank", "step", "seconds"],
                           draw_rows(range(4), slow)) for end, slow in (("a", []), ("b", [1]))]
        scenario = {**JOB, "workload": {"compute": {"distribution": "trace", "file": files[0]}}}
        text = self.sweep(scenario, {"collective.kind": ["sync", "solo"],
                                     "workload.compute.file": files})
        self.pcollsim("report", "sweep", "--format", "html", "-o", "page.html")
        self.pcollsim("report", "sweep", "--plots", "plots")
        for file in files:
            self.assertIn(file, text)
            self.assertIn(f"solo, {file}", text_of("page.html"))
            self.assertIn(file, Path("plots/throughput.gp").read_text("utf-8").replace("\\n", ""))
        self.pcollsim("report", "sweep", "--by", "workload.compute.file", "--format", "csv",
                      "-o", "by.csv")
        self.assertEqual({row["name"] for row in read("by.csv") if not row["run_id"]},
                         {f"workload.compute.file={file}" for file in files})

    def test_an_error_keeps_the_ends_of_its_paths(self):
        parent = "/".join(["d" * 200] * 3)
        job = self.write("job.yaml", {**JOB, "workload": {"compute": lognormal("1ms", 0.1)}})
        for name in "first", "second":
            self.pcollsim("run", job, "--set=output.trace=summary", "-o", f"{parent}/{name}")
        summary = Path(parent, "second/summary.csv")
        summary.write_text(summary.read_text().replace(read(summary)[0]["sim_time_s"], "9"))
        message = self.refused("report", f"{parent}/first", f"{parent}/second")
        self.assertRegex(message, r"\.\.\..*d/first \(\w+\), but with other figures")


if __name__ == "__main__":
    unittest.main()
