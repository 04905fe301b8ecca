"""Several gnuplots share the pages of a plot, and draw what a single one does."""
import os
import signal
import struct
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, lognormal, wait_until
from plot_case import PlotCase

JOB = {"ranks": 4, "steps": 4, "collective": {"kind": "solo", "bytes": "4KiB"},
       "workload": {"compute": lognormal("10ms", 0.3)}}
# The trade-off has 40 panels, and so four pages.
VARY = {"collective.kind": ["sync", "solo"], "ranks": [2, 3, 4, 5, 6],
        "collective.bytes": [8 << i for i in range(8)]}


def take(pattern):
    files = {path.name: path.read_bytes() for path in Path("plots").glob(pattern)}
    for name in files:
        os.remove(f"plots/{name}")
    return files


class Pages(PlotCase):
    def setUp(self):
        super().setUp()
        self.sweep(JOB, VARY)

    def start_report(self, commands):
        Path("gnuplot").write_text(f"#!/bin/sh\n{commands}\n")
        Path("gnuplot").chmod(0o755)
        return subprocess.Popen([PCOLLSIM, "report", "sweep", "--plots=plots"], text=True,
                                stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
                                env={**os.environ, "PATH": f"{os.getcwd()}:{os.environ['PATH']}"})

    def test_the_parts_of_a_report_draw_each_page_once(self):
        with self.start_report(f'echo "$4 $3" >> "{os.getcwd()}/calls"') as report:
            self.assertEqual(report.wait(), 0)
        parts = [line.split(" ", 1)[1] for line in Path("calls").read_text().splitlines()
                 if line.startswith("tradeoff.gp")]
        self.gnuplot("-e", "formats='svg'", "plots/tradeoff.gp")
        whole = take("*.svg")
        self.assertEqual(len(whole), 4)
        for sharing in parts, [f"page_part = {part}; page_parts = 3" for part in range(3)]:
            pages = []
            for part in sharing:
                self.gnuplot("-e", f"formats='svg'; {part}", "plots/tradeoff.gp")
                pages += take("*.svg").items()
            self.assertTrue(sorted(pages) == sorted(whole.items()), sharing)

    def test_only_plots_of_several_pages_have_a_lower_resolution(self):
        self.scripts("sweep")
        self.gnuplot("-e", "formats='png'; page_part = 0; page_parts = 4", "plots/tradeoff.gp")
        self.assertEqual(struct.unpack(">I", take("*.png")["tradeoff.png"][16:20]), (918,))
        self.scripts("sweep", "--where=ranks=2")
        self.gnuplot("-e", "formats='png'", "plots/latency.gp")
        self.assertEqual(struct.unpack(">I", take("*.png")["latency.png"][16:20]), (920,))

    def test_a_failed_part_leaves_no_page_of_its_plot(self):
        with self.start_report('echo > tradeoff-page-4.png; [ "$4" != tradeoff.gp ]') as report:
            self.assertIn("no images for 1 of them", report.stderr.read())
            self.assertEqual(report.wait(), 1)
        self.assertEqual(take("*.png"), {})

    def test_a_signal_ends_every_gnuplot(self):
        with self.start_report(f'echo $$ >> "{os.getcwd()}/pids"; exec sleep 600') as report:
            wait_until(lambda: os.path.exists("pids"))
            report.terminate()
            self.assertIn("interrupted", report.stderr.read())
            self.assertEqual(report.wait(), -signal.SIGTERM)
        self.assertFalse(os.path.exists("plots"))
        for pid in Path("pids").read_text().split():
            self.assertFalse(os.path.exists(f"/proc/{pid}"))


unittest.main()
