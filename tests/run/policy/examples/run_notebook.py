"""Executes the notebook in a Jupyter kernel, and recomputes its plot and verdict from its runs."""
import base64
import json
import math
import os
import re
import sys
import tempfile
import unittest
from pathlib import Path
from statistics import fmean, stdev

import nbformat
from commands import SOURCE
from jupyter_client import AsyncKernelManager
from nbclient import NotebookClient

NOTEBOOK = SOURCE / "examples/policies/idea.ipynb"
STUDENT_T = {8: 2.364624}  # by the number of seeds

# The last cell reports the runs, what was drawn, and the verdicts on rules with known answers.
REPORT = """
import json
columns = ["seed", "goodput", "staleness"]
control = quorums[quorums["quorum"] == RANKS - 1]
print(json.dumps(dict(
    sync=sync[["seed", "goodput"]].values.tolist(), idea=idea[columns].values.tolist(),
    fixed=fixed[["quorum", *columns]].values.tolist(), limit=STALENESS_LIMIT,
    trials=trials[["factor", *columns]].values.tolist(),
    chosen=[float(best_factor), int(best_quorum)],
    points=[bars.lines[0].get_xydata().tolist() for bars in axes.containers],
    bars=[lines.get_segments()[0].tolist() for lines in axes.containers[2].lines[2]],
    controls=[verdict(control.assign(speedup=control["speedup"] * scale))
              for scale in (1.1, 0.9, np.resize([1.1, 0.92], len(control)))])))
"""


def execute(notebook, directory):
    """Uses this Python and local sockets, whatever the user's configuration of Jupyter says."""
    kernel = Path(directory, "kernels/test")
    kernel.mkdir(parents=True)
    (kernel / "kernel.json").write_text(json.dumps({
        "argv": [sys.executable, "-B", "-m", "ipykernel_launcher", "-f", "{connection_file}"],
        "display_name": "test", "language": "python"}))
    for name in "JUPYTER_PATH", "JUPYTER_RUNTIME_DIR", "IPYTHONDIR", "MPLCONFIGDIR":
        os.environ[name] = directory
    os.environ.pop("MPLBACKEND", None)
    os.environ["PYDEVD_DISABLE_FILE_VALIDATION"] = "1"
    manager = AsyncKernelManager(kernel_name="test", transport="ipc", ip=f"{directory}/socket")
    client = NotebookClient(notebook, km=manager, timeout=None, startup_timeout=600,
                            resources={"metadata": {"path": directory}})
    client.execute(cleanup_kc=True)


def interval(values):
    half = STUDENT_T[len(values)] * stdev(values) / math.sqrt(len(values))
    return [fmean(values) + shift for shift in (0, -half, half)]


def geometric_interval(values):
    return [math.exp(end) for end in interval([math.log(value) for value in values])]


def best_at(staleness, rivals):
    """The highest goodput of the (staleness, goodput) pairs, interpolated at this staleness."""
    def best(limit):
        return max(goodput for stale, goodput in rivals if stale <= limit)
    below = max(stale for stale, _ in rivals if stale <= staleness)
    above = min((stale for stale, _ in rivals if stale > staleness), default=math.inf)
    return best(below) + (best(above) - best(below)) * (staleness - below) / (above - below)


class Notebook(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        notebook = nbformat.read(NOTEBOOK, as_version=4)
        notebook.cells.append(nbformat.v4.new_code_cell(REPORT))
        with tempfile.TemporaryDirectory() as directory:
            execute(notebook, directory)
        cls.outputs = [item for cell in notebook.cells[:-1] for item in cell.get("outputs", [])]
        cls.text = "".join(item.get("text", "") for item in cls.outputs)
        cls.report = json.loads("".join(item.text for item in notebook.cells[-1].outputs))
        cls.sync, cls.idea = dict(cls.report["sync"]), cls.report["idea"]
        cls.judging = {seed for seed, _, _ in cls.idea}
        print(cls.text)

    def place(self, runs):
        """The intervals of the staleness and of the speedup."""
        return (interval([staleness for _, _, staleness in runs]),
                geometric_interval([goodput / self.sync[seed] for seed, goodput, _ in runs]))

    def assert_close(self, actual, expected, delta=1e-6):
        for first, second in zip(actual, expected, strict=True):
            self.assertAlmostEqual(first, second, delta=delta)

    def test_it_is_stored_without_outputs(self):
        notebook = nbformat.read(NOTEBOOK, as_version=4)
        nbformat.validate(notebook)
        for cell in notebook.cells:
            self.assertFalse(cell.get("outputs") or cell.get("execution_count"))

    def test_parameters_are_chosen_on_other_seeds(self):
        tuning = {seed for _, seed, _, _ in self.report["trials"]}
        self.assertFalse(tuning & self.judging)
        self.assertGreaterEqual(len(self.judging), 5)
        for table, chosen in zip(("trials", "fixed"), self.report["chosen"]):
            groups = {}
            for value, seed, goodput, staleness in self.report[table]:
                if seed in tuning:
                    groups.setdefault(value, []).append((goodput / self.sync[seed], staleness))
            allowed = {value: fmean(speedup for speedup, _ in runs)
                       for value, runs in groups.items()
                       if fmean(staleness for _, staleness in runs) <= self.report["limit"]}
            self.assertEqual(chosen, max(allowed, key=allowed.get))

    def test_the_plot_shows_the_runs(self):
        [image] = [item.data["image/png"] for item in self.outputs
                   if "image/png" in item.get("data", {})]
        Path("idea.png").write_bytes(base64.b64decode(image))
        curve, [best], [idea] = self.report["points"]
        self.assertEqual(len(curve), 16)
        for quorum, point in enumerate(curve, 1):
            x, y = self.place([run for k, *run in self.report["fixed"]
                               if k == quorum and run[0] in self.judging])
            self.assert_close(point, (x[0], y[0]))
        self.assertEqual(best, curve[self.report["chosen"][1] - 1])
        x, y = self.place(self.idea)
        self.assert_close(idea, (x[0], y[0]))
        across, upright = self.report["bars"]
        self.assert_close([end[0] for end in across] + [end[1] for end in upright], x[1:] + y[1:])

    def test_the_verdict_follows_from_the_runs(self):
        ratio, low, high = geometric_interval([
            goodput / best_at(staleness, [(run[3], run[2]) for run in self.report["fixed"]
                                          if run[1] == seed])
            for seed, goodput, staleness in self.idea])
        [(answer, *figures)] = re.findall(
            r"^(.*): at equal staleness, .* is (\S+) times .* interval (\S+) to (\S+),",
            self.text, re.M)
        self.assert_close([float(figure) for figure in figures], (ratio, low, high), 0.00051)
        self.assertEqual(answer, "The idea won" if low > 1 else
                         "The idea lost" if high < 1 else "Cannot tell")

    def test_other_results_give_other_verdicts(self):
        self.assertEqual([text.split(":")[0] for text in self.report["controls"]],
                         ["The idea won", "The idea lost", "Cannot tell"])

    def test_the_caveat_is_named_once_and_nothing_warns(self):
        self.assertIn("Caveats of the idea: free-view\n", self.text)
        self.assertEqual([item.text for item in self.outputs if item.get("name") == "stderr"], [])


unittest.main()
