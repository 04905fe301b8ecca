#!/usr/bin/env python3
"""Runs two programs on drawn scenarios, sweeps and logs, and lists every difference.

A case is a scenario on three machines, a study (a sweep, and the equal loop of runs), a log, or an
input of drawn_inputs.py. Exit codes, stored data, CSV tables and the set of plots count. Pages, the
scripts of plots and messages do not, except for whether an import warns. A program reads a log
rightly if it imports the true times.

Run ids count only in which runs share one, and the version and the model's number do not count.
Scenarios and studies state their format, so that a changed default cannot hide a regression. The
cases named "defaults" state none, and list only the keys that the programs fill in differently.

NEW also opens each result and sweep that OLD has stored. It must report their figures, collect the
same table, and repeat them. Entries that start with "stored" are failures of this, and are always
faults. The cases named "sweep" serve only this check. They set and vary several keys at once.

Each entry lists differences, a command that repeats them, and a case for each kind, swept key or
form of log that has them. A repeated case keeps its commands and messages in the transcript.txt of
old, new and stored. The exit code is 1 if there is any difference.
"""
import argparse
import collections
import contextlib
import csv
import functools
import io
import itertools
import json
import multiprocessing
import os
import random
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

TESTS = Path(__file__).resolve().parents[1]
# By default, each kind has six scenarios and two defaults, and each axis at least two studies.
CASES_N = {"scenario": 138, "defaults": 46, "study": 500, "sweep": 230, "log": 1500,
           "account": 400, "measured": 120, "trace": 40, "policy": 8}
SEED_STRIDE = 1000000  # The number of a case also tells its seed.
TIMEOUT_S = 600


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("old", metavar="OLD", type=os.path.abspath)
    parser.add_argument("new", metavar="NEW", type=os.path.abspath)
    parser.add_argument("cases", metavar="CASE", nargs="*", default=[],
                        help="repeat only these cases, such as log-37, whatever the options say, "
                        "and keep their files in build/differences")
    parser.add_argument("--seed", type=int, default=0, help="draw other cases; default: 0")
    parser.add_argument("--scale", type=float, default=1,
                        help=f"a factor for the {sum(CASES_N.values())} cases; default: 1")
    arguments = parser.parse_intermixed_args()
    for program in arguments.old, arguments.new:
        if not subprocess.getoutput(f"{shlex.quote(program)} --version").startswith("pcollsim "):
            parser.error(f"{program} is not a pcollsim program")
    if arguments.seed < 0 or not 0 < arguments.scale <= 100:
        parser.error("the seed must be at least 0, and the scale above 0 and at most 100")
    for case in arguments.cases:
        if not re.fullmatch(rf"({'|'.join(CASES_N)})-\d+", case):
            parser.error(f"unknown case {case}; expected a name such as log-37")
    return arguments


# The generators read these variables when they are imported.
ARGUMENTS = parse_arguments()
os.environ.update(PCS_BUILD=os.path.dirname(ARGUMENTS.old), PCS_SOURCE=str(TESTS.parent),
                  PYTHONDONTWRITEBYTECODE="1")
sys.path[:0] = [str(TESTS / name)
                for name in ("helpers", "matrix", "tools/compare", "workloads/import")]
sys.dont_write_bytecode = True

import drawn_inputs  # noqa: E402
import job_labels  # noqa: E402
import product  # noqa: E402
import random_forms  # noqa: E402
import rows  # noqa: E402
from commands import read  # noqa: E402
from importing import make_job, own_times, read_trace, write  # noqa: E402
from tally import open_subject  # noqa: E402
from triples import draw_triple, join  # noqa: E402
from variants import Variant  # noqa: E402

# The old program tells which jobs are valid, so a job that only the new one refuses is still drawn.
product.PCOLLSIM = ARGUMENTS.old
CATALOGUE = product.Catalogue()
KINDS = [kind for kind in rows.KINDS if kind.name in CATALOGUE.kinds]
PRESETS = [preset for preset in rows.PRESETS if preset.name in CATALOGUE.presets]
ROWS = [row for row in rows.ROWS if row.key in CATALOGUE.keys]


class Case(NamedTuple):
    """Its input files are in the working directory."""
    topic: str  # This tells the cases of one difference apart.
    commands: list  # Each has a label, which equal commands share, and its arguments.
    truth: dict = None  # These are the own times of a log.


# ---- scenarios ----------------------------------------------------------------------------------

def write_job(subject, job, first_line):
    for path in subject.product.directory.iterdir():
        if path.suffix in (".csv", ".txt"):
            shutil.copy(path, ".")
    write("job.yaml", first_line + product.yaml_of(job))


def draw_format(draw):
    return f"format: {draw.choice([1, 2])}\n"


def draw_scenario(number, draw):
    """A kind with three keys on a cluster preset, as in the matrix."""
    kind = KINDS[number % len(KINDS)]
    # Training and sparse gradients have many keys, all of which the machine rounds refuses.
    dense = [row for row in ROWS if rows.TRAIN not in row.context and "sparse" not in row.context]
    choices = draw.choice([ROWS, dense, dense])
    presets = [one for one in PRESETS if (kind.name, one.model.name) != ("mpi", "gpus")]
    with open_subject(CATALOGUE, kind, draw.choice(presets)) as subject:
        job = join(subject, draw_triple(subject, draw, choices))
        variant = Variant.of(subject, job, {}, number)
        if variant.run("rounds").code == 0 and draw.random() < 0.7:
            variant = variant.realistic()
        write_job(subject, variant.settings, draw_format(draw))
    return Case(kind.name, [command for machine in ("built-in", "smpi", "rounds") for command in [
        (f"run on {machine}", ["run", "job.yaml", "--machine", machine, "-o", machine]),
        (f"report of {machine}", ["report", machine, "--detail", "--format", "csv", "-o",
                                  f"{machine}-report.csv", "--plots", f"{machine}-plots"])]])


def draw_defaults(number, draw):
    """A kind on a cluster preset, with few keys and no format. Only its scenario is written."""
    kind = KINDS[number % len(KINDS)]
    presets = [one for one in PRESETS if (kind.name, one.model.name) != ("mpi", "gpus")]
    with open_subject(CATALOGUE, kind, draw.choice(presets)) as subject:
        write_job(subject, subject.job, "")
    return Case(kind.name, [("dry run", ["run", "job.yaml", "--dry-run", "-o", "ready"])])


# ---- sweeps and loops ---------------------------------------------------------------------------

# An axis is one key, or two keys of a section that take the same values and change together.
AXES = [(row,) for row in ROWS] + [
    (a, b) for a, b in itertools.combinations(ROWS, 2)
    if (a.key.split(".")[0], a.value, a.context) == (b.key.split(".")[0], b.value, b.context)]
USUAL_AXES = [(row,) for row in ROWS if row.key in ("ranks", "collective.bytes")]


def cells_on(subject, axes):
    """Returns the cells of each axis in one job, or None if the kind does not take them all."""
    job = subject.job
    for row in itertools.chain(*axes):
        job = subject.with_context(job, row)
    if (not all(subject.allows(job, row.key) for row in itertools.chain(*axes))
            or subject.product.run(job).code):
        return None
    cells = [[subject.cell_in(job, row) for row in axis] for axis in axes]
    return None if any(cell.after.code for cell in itertools.chain(*cells)) else cells


def draw_values(subject, cells, draw):
    """Returns the values of each key: multiples of its row's value, and often its default."""
    factors = draw.choice([[1, 2], [1, 2], [1, 2, 4]])
    values = {cell.key: [re.sub(r"(?<![\w.-])\d+(\.\d+)?", lambda n: f"{float(n[0]) * factor:g}",
                                cell.value, count=1) for factor in factors] for cell in cells}
    if draw.random() < (0.7 if len(cells) == 1 else 0.2):
        for cell in cells:
            values[cell.key].append(subject.default_of(cell) or cell.value)
    return [dict(zip(values, point)) for point in dict.fromkeys(zip(*values.values()))]


def zip_of(points):
    return "zip:\n" + "".join(
        "  - {" + ", ".join(f"{key}: [{', '.join(point[key] for point in axis)}]"
                            for key in axis[0]) + "}\n" for axis in points)


def draw_study(number, draw):
    """The same settings as a sweep, and as a loop that writes result folders."""
    first = AXES[number % len(AXES)]
    second = draw.choice(draw.choice([USUAL_AXES, USUAL_AXES, AXES]))
    kinds = [kind for kind in draw.sample(KINDS, len(KINDS)) if kind.name not in ("mpi", "sync")]
    for axes, kind in itertools.product([[first, second], [first], [second], []], kinds):
        if len({row.key for axis in axes for row in axis}) < sum(map(len, axes)):
            continue
        preset = draw.choice([one for one in PRESETS if one.is_typical])
        with open_subject(CATALOGUE, kind, preset) as subject:
            if (cells := cells_on(subject, axes)) is not None:
                write_job(subject, cells[0][0].job if cells else subject.job, draw_format(draw))
                points = [draw_values(subject, axis, draw) for axis in cells]
                break
    points.append([{"collective.kind": name} for name in ("sync", kind.name)])
    if draw.random() < 0.2:
        points.append([{"seed": "1"}, {"seed": "2"}])
    write("sweep.yaml", "scenario: job.yaml\n" + zip_of(points))
    commands = [("sweep", ["sweep", "sweep.yaml", "-j1", "-o", "sweep"])]
    for i, setting in enumerate(itertools.product(*points)):
        sets = [f"--set={key}={value}" for point in setting for key, value in point.items()]
        commands.append(("run in a loop", ["run", "job.yaml", *sets, "-o", f"loop/{i}"]))
    topic = ", ".join(" with an equal ".join(row.key for row in axis)
                      for axis in axes if axis not in USUAL_AXES)
    key, value = draw.choice(list(draw.choice(draw.choice(points)).items()))
    commands.append(("report --where", ["report", "loop", f"--where={key}={value}", "--format",
                                        "wide", "-o", "selected.csv"]))
    return Case(topic or kind.name, commands + [
        (f"report of a {folder}", ["report", folder, *options]) for folder in ("sweep", "loop")
        for options in (["--format", "wide", "-o", f"{folder}-wide.csv"],
                        ["--format", "csv", "-o", f"{folder}-long.csv", "--plots",
                         f"{folder}-plots"])])


# These keys replace one another, by rules that have changed between releases.
BUCKET_VALUES = {"collective.layers": ["layers.csv", "tensors.csv"],
                 "collective.bucket_bytes": ["4KB", "12KB", "none"],
                 "collective.buckets": ["2", "4"]}


def write_sweep(subject, draw):
    """States, sets or varies each of several keys. Returns the options of the command."""
    cells = draw_triple(subject, draw, ROWS)
    job = join(subject, cells)
    values = {cell.key: [point[cell.key] for point in draw_values(subject, [cell], draw)[:2]]
              for cell in cells}
    values.update({key: draw.sample(choices, 2) for key, choices in BUCKET_VALUES.items()
                   if subject.allows(job, key) and draw.random() < 0.7})
    for _ in range(10):
        stated, settings, options = dict(job), [], []
        points = [[{"collective.kind": name} for name in dict.fromkeys(
            [subject.kind.name, draw.choice([subject.kind.name, "sync"])])]]
        for key in draw.sample(sorted(values), len(values)):
            if key in BUCKET_VALUES and draw.random() < 0.5:
                stated[key] = values[key][-1]
            place = draw.choice(["scenario", "set", "option", "axis", "axis"])
            if place == "set":
                settings.append(f"{key}: {values[key][0]}")
            elif place == "option":
                options.append(f"--set={key}={values[key][0]}")
            elif place == "axis" and len(points) < 4:
                points.append([{key: value} for value in values[key]])
        if "collective.layers" in stated:
            stated.pop("collective.bytes", None)
        write_job(subject, stated, draw.choice(["", draw_format(draw)]))
        write("sweep.yaml", f"scenario: job.yaml\nset: {{{', '.join(settings)}}}\n{zip_of(points)}")
        if product.call("sweep", "sweep.yaml", *options, "--list").returncode == 0:
            break
    return options


def draw_sweep(number, draw):
    kind = KINDS[number % len(KINDS)]
    presets = [one for one in PRESETS
               if one.is_typical and (kind.name, one.model.name) != ("mpi", "gpus")]
    with open_subject(CATALOGUE, kind, draw.choice(presets)) as subject:
        options = write_sweep(subject, draw)
    return Case(kind.name, [("sweep", ["sweep", "sweep.yaml", *options, "-j1", "-o", "sweep"])])


# ---- logs ---------------------------------------------------------------------------------------

TIME_NAMES = [*job_labels.PLAIN, "elapsed_ms", "gpu_ms", "cuda_ms", "call_ms", "wall_ms", "self_ms"]
EXTRAS = {**{name.replace(" ", "_"): cell for name, cell in random_forms.EXTRAS.items()},
          **{f"{prefix}{unit}_s": lambda r: round(32000 / r.whole, 2)
             for prefix in ("", "throughput_") for unit in ("samples", "samp", "tok", "token")}}


def draw_names(timers, draw):
    """The own time has a vague name only if no part of it is logged beside it."""
    names = {timer: draw.choice(random_forms.NAMES[timer]).replace(" ", "_") for timer in timers}
    if set(timers) <= {"own", "wait"} and draw.random() < 0.7:
        names["own"] = draw.choice([*TIME_NAMES, *job_labels.TELLING]).removesuffix("_ms")
    return names


def draw_table(job, timers, names, shape, draw):
    """Returns records with a column for each timer, or with a labelled row for each."""
    extras = draw.sample(sorted(EXTRAS), draw.choice([0, 0, 1, 2]))
    heading, time = draw.choice(job_labels.HEADINGS), draw.choice(TIME_NAMES)
    calls = draw.choice(job_labels.LABELS)
    if shape == "rows":
        names = {**names, "wait": calls[0]}
    records = []
    for r in job:
        keys = {"rank": r.rank, "step": r.step, **{name: EXTRAS[name](r) for name in extras}}
        if shape == "rows":
            records += [{**keys, heading: names[timer], time: getattr(r, timer)}
                        for timer in timers]
        else:
            records.append({**keys, **({} if shape == "columns" else {heading: calls[0]}),
                            **{f"{names[timer]}_ms": getattr(r, timer) for timer in timers}})
    return records


def write_records(stem, records, form):
    """Returns the paths: one for all ranks, or one for each."""
    files = collections.defaultdict(list)
    for record in records:
        rank = f"_rank{record['rank']}" if "each" in form else ""
        files[f"logs/{stem}{rank}.{form.split()[-1]}"].append(record)
    for path, table in files.items():
        with open(write(path, ""), "w", newline="") as file:
            if "json" in form:
                file.writelines(json.dumps(record) + "\n" for record in table)
            else:
                csv.writer(file).writerows([table[0], *(record.values() for record in table)])
    return list(files)


def draw_directory(number, draw):
    """The timers of a job are spread over one or two tables, beside files without steps."""
    job = make_job(number, draw.choice([2, 4, 8]), draw.choice([24, 40]),
                   draw.choice([None, "data", "bwd"]))
    transfer = draw.choice([0, 0, 300])
    for r in job:
        r.whole, r.wait = r.whole + transfer, r.wait + transfer
    timers = draw.choice(draw.choice([random_forms.TIMERS, ["own", "own wait", "whole wait"]]))
    timers = draw.sample(timers.split(), len(timers.split()))
    cut, form = draw.randrange(len(timers)), draw.choice(["csv", "each csv", "json", "each json"])
    names, files, topics = draw_names(timers, draw), [], []
    for stem, part in [("train", timers[cut:]), ("hook", timers[:cut])][:1 + (cut > 0)]:
        shape = draw.choice(["columns", "columns", "rows", "rows", "labelled columns"])
        files += write_records(stem, draw_table(job, part, names, shape, draw), form)
        topics.append(f"{shape} of {' '.join(sorted(part))}")
    if draw.random() < 0.3:
        name = draw.choice(["total_compute_time", "total_wall_time_s", "avg_step_time", "loss"])
        totals = [{"rank": r.rank, name: r.own * len(job) / 1000} for r in job if r.step == 0]
        stem = draw.choice(["summary", "result", "eval"])
        write_records(stem, totals, draw.choice(["each json", "each json", "csv"]))
        topics.append(f"totals in {stem}")
    options = draw.choice([[]] * 4 + [["--times-are-compute"]])
    return ", ".join(sorted(topics) + options), job, draw.choice([files, ["logs"]]) + options


def draw_log(number, draw):
    if number % 3:
        topic, job, operands = draw_directory(number, draw)
    else:
        form = draw.choice([random_forms.Form, random_forms.OtherForm])(number)
        topic, job, operands = "any form of " + " ".join(form.timers), form.job, form.write()
    # A log states no format. On these GPU clusters, the formats have equal results.
    options = draw.choice([[], [], ["--gradient", "44MB"], ["--platform", "a100-hdr"],
                           ["--ranks", "16"]])
    return Case(topic, [("import", ["workload", "import", *operands, "-o", "times.csv"]),
                        ("compare", ["compare", *operands, *options])], own_times(job))


def imports_rightly(folder, truth, share):
    """The errors may add up to this share of the times."""
    path = folder / "times.csv"
    times = read_trace(path.read_text()) if path.exists() else {}
    return times.keys() == truth.keys() and (
        sum(abs(times[k] - truth[k]) for k in truth) < share * sum(truth.values()))


# ---- differences --------------------------------------------------------------------------------

# These files are prose, or tell when and by which build a result was made.
UNREAD = re.compile(r".*\.(html|gp)|\.pcollsim-plots|lock|rows-\d+-of-\d+")
UNREAD_LINES = re.compile(r"^(program|wall_s|memory_bytes|messages_per_wall_s|smpirun): .*\n", re.M)
# A canonical scenario has the first two lines only since release 2.0.0. The last one is a hash.
UNREAD_SCENARIO_LINES = re.compile(r"^(format: \d+  #.*|  in_place: false|content_id: .*)\n", re.M)
UNREAD_COLUMNS = {"network_revision"}
RUN_ID = re.compile(r"\b[0-9a-f]{16}\b")
# Of the prose, only this mark counts, because a healthy job must not get it.
MARKS = {"import": "warning"}
NAMES_MAX = 8


def one_sided(what, old, new):
    yield from (f"loses {what} {name}" for name in old - new)
    yield from (f"gains {what} {name}" for name in new - old)


def read_files(folder):
    """Returns the text of each file by its name. Both have a run's number in place of its id."""
    numbers = {}
    for path in [*sorted(folder.glob("*/results.csv")), *sorted(folder.glob("*/failed.csv")),
                 *sorted(folder.glob("*/summary.csv")), *sorted(folder.glob("loop/*/summary.csv"))]:
        with open(path, newline="") as file:
            for row in csv.DictReader(file):
                numbers.setdefault(row.get("run_id"), len(numbers))

    def renumber(text):
        return RUN_ID.sub(lambda found: str(numbers.get(found[0], found[0])), text)

    return {renumber(str(path.relative_to(folder))):
            "" if UNREAD.fullmatch(path.name) else renumber(path.read_bytes().decode("latin-1"))
            for path in folder.rglob("*") if path.is_file()}


def read_table(text):
    """Returns the header, and the rows by metric. Only the long form has several metrics."""
    reader, by_metric = csv.DictReader(io.StringIO(text, "")), collections.defaultdict(list)
    for row in reader:
        by_metric[row.get("metric", "").partition("[")[0]].append(row)
    return reader.fieldnames or [], by_metric


def name_cell(column, metric):
    if column in ("grid", "line", "x", "y", "series", "panel", "label", "bar"):
        return "the layout of a plot"
    if "." in column or column in CATALOGUE.keys:
        return "the cells of a key"
    return metric if metric and column in ("value", "ci_low", "ci_high") else column


def compare_tables(old_text, new_text):
    (old_header, old), (new_header, new) = read_table(old_text), read_table(new_text)
    yield from one_sided("the column", set(old_header), set(new_header))
    common = [name for name in old_header if name in new_header]
    if new_header[:len(common)] != common:
        yield "moves columns"
    yield from one_sided("the metric", old.keys() - {""}, new.keys() - {""})
    if [name for name in old if name in new] != [name for name in new if name in old]:
        yield "moves metrics"
    changed = set()
    for metric in old.keys() & new.keys() | {""}:
        if len(old[metric]) != len(new[metric]):
            changed.add(metric or "the number of rows")
        else:
            changed.update(name_cell(name, metric) for a, b in zip(old[metric], new[metric])
                           for name in common if a[name] != b[name])
    if "the layout of a plot" in changed:  # It orders the rows of the data.
        changed = {"the layout of a plot"}
    elif len(changed) > NAMES_MAX:
        changed = {f"more than {NAMES_MAX} columns or metrics"}
    yield from (f"changes {name}" for name in changed)


def compare_contents(name, old, new):
    if old == new:
        return set()
    if name.endswith(".csv"):
        return (set(compare_tables(old, new)) or {"is spelled differently"}) - {
            f"changes {column}" for column in UNREAD_COLUMNS}
    old_lines, new_lines = (UNREAD_SCENARIO_LINES.sub("", UNREAD_LINES.sub("", text)).splitlines()
                            for text in (old, new))
    keys = re.findall(r"^ *([\w.]+):", "\n".join(set(old_lines) ^ set(new_lines)), re.M)
    return {f"changes {key}" for key in keys} or ({"differs"} if old_lines != new_lines else set())


def compare_folders(old_folder, new_folder, has_equal_codes):
    """If only one program has failed, its missing files are no further difference."""
    old, new = read_files(old_folder), read_files(new_folder)
    for difference in one_sided("the file", old.keys(), new.keys()) if has_equal_codes else []:
        yield re.sub(r"/\d+/", "/*/", difference)
    for name in old.keys() & new.keys():
        # All runs of a loop count together, and so do the data of all plots.
        kind = re.sub(r"(?<=/)\d+(?=/)|(?<=-plots/)[\w-]+", "*", name)
        yield from (f"{kind} {text}" for text in compare_contents(name, old[name], new[name]))


@functools.cache
def find_packages(program):
    return subprocess.getoutput(f"{shlex.quote(program)} --python-path")


def execute(program, label, words):
    """Returns the exit code, and whether the prose has its mark."""
    # Without gnuplot, a report writes only the scripts and the data of its plots.
    environment = {**os.environ, "PYTHONPATH": find_packages(program),
                   **({"PATH": "/nonexistent"} if words[0] == "report" else {})}
    try:
        done = subprocess.run([program, *words], capture_output=True, text=True, errors="replace",
                              env=environment, stdin=subprocess.DEVNULL, timeout=TIMEOUT_S)
    except subprocess.TimeoutExpired:
        return "a timeout", False
    with open("../transcript.txt", "a") as file:
        print(f"$ pcollsim {shlex.join(words)}\n{done.stderr}{done.stdout}"
              f"exit code {done.returncode}\n", file=file)
    return done.returncode, label in MARKS and MARKS[label] in done.stderr + done.stdout


def compare_outcomes(commands, olds, news):
    for (label, _), (old_code, old_mark), (new_code, new_mark) in zip(commands, olds, news):
        if old_code != new_code:
            yield f"{label} exits with {new_code} instead of {old_code}"
        elif old_mark != new_mark:
            yield f"{label} {'gains' if new_mark else 'loses'} \"{MARKS[label]}\""


# ---- stored data --------------------------------------------------------------------------------

SETTINGS = ("name", "seed", "ranks", "kind", "bytes", "steps")


def attempt(label, *words):
    """Yields the failure of a command of the new program. Returns whether it has succeeded."""
    code, _ = execute(ARGUMENTS.new, label, words)
    if code != 0:
        yield f"{label} exits with {code}"
    return code == 0


def compare_runs(label, stored, table, columns):
    """Later releases store a varied value without the quotes that it had in YAML."""
    found = read(table)
    if len(found) != len(stored):
        yield f"{label} changes the number of runs"
        return
    yield from (f"{label} changes {name_cell(name, '')}" for a, b in zip(stored, found)
                for name in columns if a[name].replace('"', "") != b.get(name, "").replace('"', ""))


def check_report(label, folder, stored):
    if not (yield from attempt(label, "report", folder, "--format", "csv", "-o", "figures.csv")):
        return
    runs = {row["run_id"]: row for row in stored}
    figures = [row for row in read("figures.csv") if row["run_id"]]
    if {row["run_id"] for row in figures} != runs.keys():
        yield f"{label} changes the runs"
        return
    for row in figures:
        cell = runs[row["run_id"]].get(row["metric"])
        if cell and float(cell) != float(row["value"] or "nan"):
            yield f"{label} changes {row['metric']}"


def check_result(folder):
    stored = read(f"{folder}/summary.csv")
    yield from check_report("report of a result", folder, stored)
    for label, table, words in [
            ("run of a result", "summary", ["run"]),
            ("run of a result with --set", "summary", ["run", f"--set=seed={stored[0]['seed']}"]),
            ("sweep of a result", "results", ["sweep", "--repeat=1"])]:
        shutil.rmtree("again", ignore_errors=True)
        if (yield from attempt(label, *words, folder, "-o", "again")):
            yield from compare_runs(label, stored, f"again/{table}.csv", SETTINGS)


def check_sweep(folder, command):
    """A folder that could not record its sweep needs the original command."""
    table = Path(folder, "results.csv")
    policy = [word for word in command if word.startswith("--policy=")]
    words = ["sweep", folder, "-j1", *policy] if Path(folder, "sweep.yaml").exists() else command
    stored = read(table)
    yield from check_report("report of a sweep", folder, stored)
    yield from attempt("sweep --scenario", *words, "--scenario", stored[-1]["run_id"])
    table.unlink()
    if (yield from attempt("sweep --collect", *words, "--collect")):
        yield from compare_runs("sweep --collect", stored, table, stored[0])
    if (yield from attempt("resumed sweep", *words)):
        yield from compare_runs("resumed sweep", stored, table, SETTINGS)


def check_stored(commands, outcomes):
    """Opens what the old program has written. A loop's last run stands for all of them."""
    for words in dict(command for command, (code, _) in zip(commands, outcomes)
                      if code == 0).values():
        if words[0] == "sweep":
            yield from check_sweep(words[-1], words)
        elif words[0] == "run" and "--dry-run" not in words:
            yield from check_result(words[-1])


# ---- cases --------------------------------------------------------------------------------------

@contextlib.contextmanager
def working_on(files, root, side):
    """All programs run under one path, because a run id includes the paths of data files."""
    os.chdir(shutil.copytree(files, root / "work/files"))
    yield
    os.chdir(root)
    (root / "work").rename(side)


def try_case(name, root):
    """Returns the topic, the differences, and how many commands the old program accepted."""
    family, _, number = name.partition("-")
    (root / "input").mkdir(parents=True)
    os.chdir(root / "input")
    draw = {"scenario": draw_scenario, "defaults": draw_defaults, "study": draw_study,
            "sweep": draw_sweep, "log": draw_log, "account": drawn_inputs.draw_account,
            "measured": drawn_inputs.draw_measured, "trace": drawn_inputs.draw_trace,
            "policy": drawn_inputs.draw_policy}[family]
    case = Case(*draw(int(number), random.Random(name)))
    with working_on(root / "input", root, "old"):
        olds = [execute(ARGUMENTS.old, *command) for command in case.commands]
    with working_on(root / "old/files", root, "stored"):
        faults = {f"stored: {text}" for text in check_stored(case.commands, olds)}
    accepted_n = sum(code == 0 for code, _ in olds)
    if family == "sweep":
        return case.topic, faults, accepted_n
    with working_on(root / "input", root, "new"):
        news = [execute(ARGUMENTS.new, *command) for command in case.commands]
    folders = root / "old/files", root / "new/files"
    codes = [[code for code, _ in side] for side in (olds, news)]
    found = {*compare_outcomes(case.commands, olds, news),
             *compare_folders(*folders, codes[0] == codes[1])}
    if case.truth:
        share = 0.05 if family == "account" else 1e-11  # Only its timers have noise.
        right = sum(weight * imports_rightly(folder, case.truth, share)
                    for weight, folder in zip((1, 2), folders))
        family += f", which {('neither', 'only OLD', 'only NEW', 'each')[right]} reads rightly"
    return case.topic, faults | {f"{family}: {text}" for text in found}, accepted_n


def run_case(name):
    if ARGUMENTS.cases:
        root = TESTS.parent / "build/differences" / name
        shutil.rmtree(root, ignore_errors=True)
        print(f"The files of {name} are in {root}.", file=sys.stderr)
        return name, *try_case(name, root)
    with tempfile.TemporaryDirectory() as directory:
        return name, *try_case(name, Path(directory))


def print_differences(cases, topics):
    """Differences that have the same cases share an entry, which names one case of each topic."""
    entries = collections.defaultdict(list)
    for text, names in sorted(cases.items()):
        entries[tuple(names)].append(text)
    for names, texts in entries.items():
        examples = sorted({topics[name]: name for name in names}.items())
        print(*texts, sep="\n")
        print(f"  cases: {len(names)}; to repeat one:",
              shlex.join([sys.argv[0], ARGUMENTS.old, ARGUMENTS.new, examples[0][1]]))
        for topic, name in examples:
            print(f"    {name:13} {topic}")
        print()


def main():
    names = list(dict.fromkeys(ARGUMENTS.cases)) or [
        f"{family}-{ARGUMENTS.seed * SEED_STRIDE + i}" for family, n in CASES_N.items()
        for i in range(max(round(n * ARGUMENTS.scale), 1))]
    random.Random(0).shuffle(names)  # The progress is then steady.
    cases, topics, accepted_n = collections.defaultdict(list), {}, 0
    # After Ctrl-C, the workers end silently, and their directories go with this one.
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as tempfile.tempdir, \
            multiprocessing.get_context("fork").Pool(len(os.sched_getaffinity(0)), signal.signal,
                                                     (signal.SIGINT, signal.SIG_DFL)) as pool:
        for done, (name, topic, found, accepted) in enumerate(pool.imap(run_case, names), 1):
            topics[name] = topic
            accepted_n += accepted
            for text in found:
                cases[text].append(name)
            if done % 100 == 0 or done == len(names):
                print(f"cases: {done} of {len(names)}; commands that OLD accepted: {accepted_n}; "
                      f"kinds of difference: {len(cases)}", file=sys.stderr, flush=True)
    print_differences(cases, topics)
    return 1 if cases else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
