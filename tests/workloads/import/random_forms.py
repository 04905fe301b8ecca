"""Random jobs in random ordinary forms. Each import gives the true times or, only where the form
is ambiguous, exit code 2 and the option that decides. PCS_IMPORT_FORMS sets the number of forms."""
import csv
import io
import json
import os
import random
import re
import shutil
import unittest

from importing import ImportCase, find_offers, make_job, own_times, pcollsim, write

NAMES = {
    "rank": ["rank", "global rank", "world rank", "dp rank", "worker", "process id"],
    "step": ["step", "global step", "iter", "iteration", "itr", "batch idx"],
    "own": ["step time", "time", "duration", "elapsed", "iteration time", "batch time"],
    "whole": ["total time", "step time", "iter time"],
    "compute": ["compute time", "computation"],
    "data": ["data time", "data loading", "dataloader wait"],
    "fwd": ["fwd", "forward time", "forward compute"],
    "bwd": ["bwd", "backward time", "backward compute"],
    "opt": ["optimizer time", "optimizer step", "update time"],
    "wait": ["comm time", "allreduce", "wait time", "grad sync"],
}
TIMERS = ["own", "own", "own data", "own fwd", "whole wait", "whole wait data", "data compute",
          "data compute wait", "data compute own", "data compute wait whole", "data fwd bwd opt",
          "data fwd bwd opt compute", "data fwd bwd opt wait whole", "data fwd bwd opt own"]
EXTRAS = {
    "loss": lambda r: r.loss, "lr": lambda r: 3e-5, "batch size": lambda r: 32,
    "samples/s": lambda r: round(32000 / r.own, 2), "it s": lambda r: round(1000 / r.own, 2),
    "timestamp": lambda r: 1.7e9 + r.clock / 1000, "wall time": lambda r: 1.7e9 + r.clock / 1000,
    "tokens": lambda r: 4096 * r.step, "avg step time": lambda r: 0.41, "gpu mem": lambda r: r.fwd,
    "date": lambda r: f"2025-01-02 10:{r.step:02}:00", "note": lambda r: 'ok, "fine"; 1 2',
    "epoch": lambda r: r.step // 10, "world size": lambda r: 8,
}
PER_MS = {"s": 0.001, "ms": 1, "us": 1000}


class Form:
    def __init__(self, seed):
        rng = self.rng = random.Random(seed)
        self.job = make_job(seed, rng.choice([2, 3, 4, 8, 12]), rng.randint(12, 40),
                            rng.choice([None, "data", "fwd", "bwd"]), rng.choice([1, 3]))
        self.shape = rng.choice(["long", "long", "files", "wide", "keyed", "matrix"])
        self.is_json = self.shape in ("long", "files", "keyed") and rng.random() < 0.2
        self.separator = rng.choice(",,,;\t| ")
        self.spelling = rng.choice(["snake", "upper", "camel", "hyphen", "words"])
        self.unit = rng.choice(list(PER_MS))
        self.unit_in = rng.choice(["name", "name", "option", "cell"])
        if self.shape in ("keyed", "matrix") and self.unit_in == "cell":
            self.unit_in = "name"
        self.style = rng.choice(["plain", "plain", "fixed", "exponent", "thousands"])
        self.has_comma = self.separator in ";\t" and not self.is_json and rng.random() < 0.5
        self.timers = rng.choice(TIMERS).split()
        self.names = {key: rng.choice(names) for key, names in NAMES.items()}
        self.extras = rng.sample(sorted(EXTRAS), rng.randint(0, 4))
        self.first_step = rng.choice([0, 1, 5000])
        self.has_hosts = rng.random() < 0.3

    def is_ambiguous(self):
        """Every time looks like 412,000 or 412.000."""
        return self.style == "thousands" and (
            self.unit == "us" or self.unit == "ms" and min(r.whole for r in self.job) >= 1000)

    def spell(self, words, unit=None):
        if self.spelling == "words":
            return words.capitalize() + (f" ({unit})" if unit else "")
        words += f" {unit}" if unit else ""
        return {"snake": words.replace(" ", "_"), "upper": words.upper().replace(" ", "_"),
                "camel": words.title().replace(" ", ""),
                "hyphen": words.replace(" ", "-")}[self.spelling]

    def time_name(self, words):
        return self.spell(words, self.unit if self.unit_in == "name" else None)

    def localise(self, text):
        return text.translate(str.maketrans(".,", ",.")) if self.has_comma else text

    def time(self, ms):
        value = round(ms * PER_MS[self.unit], 3)
        if self.is_json and self.unit_in != "cell":
            return value
        text = format(value, {"plain": "", "fixed": ".4f", "exponent": "e",
                              "thousands": ","}[self.style])
        return self.localise(text) + (" " + self.unit if self.unit_in == "cell" else "")

    def times(self, r, prefix=""):
        return {self.time_name(prefix + self.names[timer]): self.time(getattr(r, timer))
                for timer in self.timers}

    def others(self, r):
        return {self.spell(name): self.localise(str(EXTRAS[name](r))) for name in self.extras}

    def rank(self, r):
        if self.has_hosts:
            return {"hostname": f"node{r.rank // 2}", self.spell("local rank"): r.rank % 2}
        return {self.spell(self.names["rank"]): r.rank}

    def tables(self):
        """The rows of each file, by a key under which their cells are collected."""
        files = {}
        for r in self.job:
            rows = files.setdefault(f"log{r.rank}" if self.shape == "files" else "log", {})
            step = {self.spell(self.names["step"]): r.step + self.first_step}
            if self.shape == "wide":
                rows.setdefault(r.step, step | self.others(r)).update(
                    self.times(r, f"rank {r.rank} "))
            elif self.shape == "matrix":
                rows.setdefault(r.rank, self.rank(r))[self.time_name(f"step {r.step}")] = (
                    self.time(r.own))
            elif self.shape == "keyed":
                for key, value in (self.times(r) | {"loss": self.localise(str(r.loss))}).items():
                    rows[r.rank, r.step, key] = self.rank(r) | step | {"key": key, "value": value}
            else:
                rank = self.rank(r) if self.shape == "long" else {}
                rows[r.rank, r.step] = rank | step | self.times(r) | self.others(r)
        return files

    def text(self, rows):
        rng = self.rng
        if rng.random() < 0.3:
            rng.shuffle(rows)
        if self.is_json:
            return rng.choice([json.dumps(rows), "\n".join(map(json.dumps, rows))])
        columns = rng.sample(list(rows[0]), len(rows[0]))
        out = io.StringIO()
        writer = csv.writer(out, delimiter=self.separator,
                            lineterminator=rng.choice(["\n", "\r\n"]),
                            quoting=rng.choice([csv.QUOTE_MINIMAL] * 3 + [csv.QUOTE_ALL]))
        padding = [""] * rng.choice([0, len(columns) - 2]) if self.separator != " " else []
        for title in rng.choice([[], [], [["Run 12"], []], [["Timings"], ["GPUs", 4]]]):
            writer.writerow(title + padding)
        writer.writerows([columns] + [[row[column] for column in columns] for row in rows])
        if self.shape != "keyed" and rng.random() < 0.15:
            writer.writerow(["Total"] + [999] * (len(columns) - 1))
        return out.getvalue()

    def write(self):
        encoding = self.rng.choice(["utf-8"] * 4 + ["utf-8-sig", "utf-16"])
        files = [write(f"logs/{name}.txt", self.text(list(rows.values())), encoding)
                 for name, rows in self.tables().items()]
        options = ["--unit", self.unit] if self.unit_in == "option" else []
        return self.rng.choice([files, ["logs"]]) + options


class OtherForm(Form):
    """The same jobs and names as console output, JSON lists, a file for each rank and metric, or a
    table with summary rows."""

    def __init__(self, seed):
        super().__init__(seed)
        self.kind = self.rng.choice([self.console, self.console, self.lists, self.metric_files,
                                     self.summaries])
        self.shape = self.rng.choice(["long", "files"])
        self.style = self.rng.choice(["plain", "fixed", "exponent"])
        self.is_json = self.kind == self.lists
        self.has_comma = self.has_comma and self.kind == self.summaries
        if self.kind in (self.lists, self.metric_files) and self.unit_in == "cell":
            self.unit_in = "name"
        self.ranks = [[r for r in self.job if r.rank == rank]
                      for rank in range(self.job[-1].rank + 1)]

    def console(self):
        rng = self.rng
        sign, separator = rng.choice(["=", ": ", " ", " = "]), rng.choice([" | ", ", ", " ", "\t"])
        logger = rng.choice(["", "", "2025-01-02 10:00:01,123 - INFO - ", "[10:00:01] INFO:root:"])
        launcher = rng.choice([None, None, "[rank{}]:", "{:2}: ", "[1,{}]<stdout>:", "[Rank {}] "])
        colour, total = rng.choice(["", "\033[1;32m"]), rng.choice(["", "/9000"])
        blank, is_split = rng.choice(["", " "]), rng.random() < 0.2
        files = {}
        for r in rng.sample(self.job, len(self.job)):
            keys = self.rank(r) if self.shape == "long" and not launcher else {}
            keys[self.spell(self.names["step"])] = f"{r.step + self.first_step}{total}"
            lines = files.setdefault(f"log{r.rank}.out" if self.shape == "files" else "log.out", [])
            times = [(name, text.replace(" ", blank)) for name, text in self.times(r).items()]
            others = [item for item in self.others(r).items() if " " not in item[1]]
            for values in [[time] for time in times] if is_split else [others + times]:
                line = separator.join(f"{k}{sign}{v}" for k, v in [*keys.items(), *values])
                prefix = (launcher or "").format(r.rank) + colour + logger
                lines.append(prefix + line + (colour and "\033[0m"))
                if rng.random() < 0.05:
                    lines.append(rng.choice(["Saved 2 files in 1.5 s", "NCCL INFO Ring 00 : 0 1"]))
        end = rng.choice(["\n", "\r\n"])
        return {name: end.join(lines) + end for name, lines in files.items()}

    def lists(self):
        rng = self.rng
        wrapper, indent = rng.choice([None, "results", "timings"]), rng.choice([None, 2])
        beside = rng.choice([{}, {"seed": 1, "total_time": 99.5}, {"epoch_times": [9.5, 9.1]}])
        objects = []
        for records in self.ranks:
            lists = {name: [self.times(r)[name] for r in records]
                     for name in self.times(records[0])}
            losses = {"loss": [r.loss for r in records[::rng.choice([1, 5])]]}
            objects.append(beside | losses | ({wrapper: lists} if wrapper else lists))
        if self.shape == "files":
            return {f"rank{rank}.json": json.dumps(value, indent=indent)
                    for rank, value in enumerate(objects)}
        key = rng.choice([None, "rank_{}"] + ["{}"] * (len(self.ranks) < len(self.ranks[0])))
        return {"log.json": json.dumps(
            {key.format(rank): value for rank, value in enumerate(objects)} if key else
            [value | self.rank(records[0]) for value, records in zip(objects, self.ranks)],
            indent=indent)}

    def metric_files(self):
        path = self.rng.choice(["r{0}-{1}.log", "{1}_rank{0}.txt", "{1}/{0}.csv", "r{0}/{1}.txt"])
        files = {}
        for r in self.job:
            for name, text in (self.times(r) | {"loss": r.loss}).items():
                files.setdefault(path.format(r.rank, name), []).append(f"{text}\n")
        return {name: "".join(lines) for name, lines in files.items()}

    def summaries(self):
        step, mark = self.spell(self.names["step"]), self.rng.choice([-1, "", "end", "epoch_mean"])
        mark = -1 if mark == "" and self.separator in " |" else mark
        files = {}
        for name, rows in self.tables().items():
            summaries = [row | {step: mark} for key, row in rows.items() if key[1] % 10 == 9]
            files[name + ".txt"] = self.text(list(rows.values()) + summaries)
        return files

    def write(self):
        encoding = self.rng.choice(["utf-8"] * 4 + ["utf-8-sig", "utf-16"])
        files = [write("logs/" + name, text, encoding) for name, text in self.kind().items()]
        options = ["--unit", self.unit] if self.unit_in == "option" else []
        return self.rng.choice([files, ["logs"]]) + options


def settle_wait(result, arguments):
    """The values of a short log may not show what a bare wait is for."""
    if re.search("(?i)wait.?time[^,]* may be work, waiting", result.stderr):
        return pcollsim("workload", "import", *arguments, *find_offers(result.stderr)[0])
    return result


class RandomForms(ImportCase):
    def test_other_forms(self):
        for seed in range(int(os.environ.get("PCS_IMPORT_FORMS", 200))):
            form = OtherForm(seed)
            with self.subTest(seed=seed, kind=form.kind.__name__):
                arguments = form.write()
                result = pcollsim("workload", "import", *arguments)
                self.check_times(settle_wait(result, arguments), own_times(form.job))
            shutil.rmtree("logs")

    def test_true_times_or_the_cause(self):
        for seed in range(int(os.environ.get("PCS_IMPORT_FORMS", 200))):
            form = Form(seed)
            arguments = form.write()
            with self.subTest(seed=seed):
                result = pcollsim("workload", "import", *arguments)
                if form.is_ambiguous() and "--decimal" in result.stderr:
                    self.assertEqual(pcollsim("compare", *arguments).returncode, 2)
                    arguments += ["--decimal", "comma" if form.has_comma else "point"]
                    result = pcollsim("workload", "import", *arguments)
                self.check_times(settle_wait(result, arguments), own_times(form.job))
            shutil.rmtree("logs")


if __name__ == "__main__":
    unittest.main()
