#!/usr/bin/env python3
"""Lets two builds of one model load the same scenarios and sweeps, and lists every difference.

Nothing is simulated. A sweep is listed with its run ids, which are the hashes of its scenarios, and
a single run writes its scenario with --dry-run. Exit codes and messages count too. The cases are
each kind with each row of tests/matrix, all shipped and stored sweeps and results, and drawn
combinations of overrides. The exit code is 1 if there is any difference.
"""
import argparse
import collections
import concurrent.futures
import difflib
import os
import random
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from string import Template
from typing import NamedTuple

SOURCE = Path(__file__).resolve().parents[2]


class Case(NamedTuple):
    family: str
    words: tuple
    text: str = ""  # of the file case.yaml


def flow(settings):
    return "{" + ", ".join(f"{key}: {value}" for key, value in settings.items()) + "}"


def nested(job):
    sections = collections.defaultdict(dict)
    for key, value in job.items():
        section, _, name = key.rpartition(".")
        sections[section][name] = value
    return flow({**sections.pop("", {}), **{name: flow(keys) for name, keys in sections.items()}})


def options(settings):
    return tuple(f"--set={key}={value}" for key, value in settings)


def single_run(family, job, settings):
    return Case(family, ("run", "case.yaml", *options(settings)), nested(job))


def settings_of(text):
    """Reads the settings of the matrix, also those that it gives only to some kinds."""
    text = Template(text).substitute(link="leaf-up", hosts="node-0, node-1")
    return {CATALOGUE.path_of(name): value for name, value in re.findall(r"([\w.]+)=([^;]*)", text)}


def job_of(kind, *contexts):
    job = settings_of("; ".join((rows.JOB, f"kind={kind.name}", kind.required, kind.tuning,
                                 *contexts)))
    return {key: value for key, value in job.items() if value}


def setting_of(row):
    return row.key, Template(row.value).substitute(link="leaf-up", hosts="node-0, node-1")


def matrix_cases():
    for row in rows.ROWS + rows.COMBINATIONS:
        for kind in rows.KINDS:
            context = re.sub(r"\?[^;]*", "", row.context)
            sweep = {"scenario": nested(job_of(kind, context)),
                     "set": flow({**settings_of("; ".join(re.findall(r"\?[^;]*", row.context))),
                                  **dict([setting_of(row)])})}
            yield Case("matrix", ("sweep", "case.yaml"), flow(sweep))


def stored_cases(rng):
    for folder in "workloads/sweeps", "workloads/paper", "tests/releases":
        for path in sorted((SOURCE / folder).rglob("*.yaml")):
            if re.search(r"^scenario:", path.read_text(), re.M):
                yield Case("stored", ("sweep", str(path)))
            elif path.name == "scenario.yaml":
                for _ in range(4):
                    yield Case("stored", ("run", str(path), *options(draw_settings(rng, 2))))


def draw_kind(rng):
    return rng.choice([kind for kind in rows.KINDS if not kind.required]).name


def draw_row(rng):
    """Most rows need a context that a drawn job lacks, and would only give refusals."""
    plain = [row for row in rows.ROWS if not row.context and not row.is_of_platform and
             "majority" in CATALOGUE.keys[row.key].get("only with", "majority")]
    return rng.choice(plain if rng.random() < 0.85 else rows.ROWS)


def draw_setting(rng):
    """Returns a key with two values. Kinds, networks and sections make other keys inapplicable."""
    def section():
        key, value = setting_of(draw_row(rng))
        own = {key.partition(".")[2]: value} if key.startswith("collective.") else {}
        return flow({"kind": draw_kind(rng), "bytes": "8KB", **own})

    deciding = {
        "collective.kind": lambda: draw_kind(rng),
        "collective": section,
        "platform.preset": lambda: rng.choice(rows.PRESETS).name,
        "platform": lambda: flow({"preset": rng.choice(rows.PRESETS).name}),
        "workload.compute": lambda: rng.choice(("1ms", "{distribution: exponential, mean: 1ms}")),
        "workload.compute.sigma": lambda: rng.choice(("0.1", "0.2")),
    }
    if rng.random() < 0.5:
        key = rng.choice(("collective.kind", "collective.kind", *deciding))
        return key, (deciding[key](), deciding[key]())
    key, value = setting_of(draw_row(rng))
    return key, (value, "~")


def draw_settings(rng, most):
    drawn = (draw_setting(rng) for _ in range(rng.randint(0, most)))
    return [(key, values[0]) for key, values in drawn]


def drawn_case(rng):
    kinds = rows.KINDS if rng.random() < 0.3 else [kind for kind in rows.KINDS if not kind.waits]
    job = job_of(rng.choice(kinds), "steps=4000",
                 rng.choice(("", "", "", rows.TRAIN, rows.MODEL_IN_BUCKETS)))
    job.update(setting_of(draw_row(rng)) for _ in range(rng.randint(0, 1)))
    job.update(rng.choice(({}, {}, {}, {"format": "1"}, {"format": "0"})))
    if rng.random() < 0.3:
        return single_run("drawn", job, draw_settings(rng, 4))
    axes = dict(draw_setting(rng) for _ in range(rng.randint(1, 3)))
    sweep = {"scenario": nested(job), "set": flow(dict(draw_settings(rng, 3))),
             rng.choice(("vary", "vary", "zip")):
             flow({key: f"[{', '.join(values)}]" for key, values in axes.items()})}
    settings = [(key, value) for key, value in draw_settings(rng, 1) if key not in axes]
    return Case("drawn", ("sweep", "case.yaml", *options(settings)), flow(sweep))


def answer_of(program, case, folder):
    is_run = case.words[0] == "run"
    words = (*case.words, *(("--dry-run", "-o", "ready") if is_run else ("--list",)))
    done = subprocess.run([program, *words], cwd=folder, capture_output=True, text=True)
    scenario = folder / "ready/scenario.yaml"
    text = scenario.read_text() if scenario.exists() else done.stdout
    shutil.rmtree(folder / "ready", ignore_errors=True)
    answer = f"exit code {done.returncode}\n{done.stderr}{text}"
    return answer.replace(str(Path(program).parents[1]), str(SOURCE)).splitlines()


def compare(case, programs, data):
    """Returns whether the first program accepts the case, and a description of any difference."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for file in data.iterdir():
            (folder / file.name).symlink_to(file)
        (folder / "case.yaml").write_text(case.text)
        old, new = (answer_of(program, case, folder) for program in programs)
    lines = list(difflib.unified_diff(old, new, n=0, lineterm=""))[3:11]
    difference = lines and "\n  ".join((shlex.join(case.words), case.text, *lines))
    return old[0] == "exit code 0", difference


def main(arguments, data):
    rng = random.Random(arguments.seed)
    cases = [*matrix_cases(), *stored_cases(rng), *(drawn_case(rng) for _ in range(2000))]
    cases = cases[::arguments.every]
    jobs.write_data_files(data, [f"node-{rank}" for rank in range(8)])
    counts = collections.defaultdict(collections.Counter)
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        results = pool.map(lambda case: compare(case, (arguments.old, arguments.new), data), cases)
        for case, (is_accepted, difference) in zip(cases, results):
            counts[case.family].update(cases=1, accepted=int(is_accepted),
                                       different=int(bool(difference)))
            if difference:
                print(difference)
    for family, count in counts.items():
        print(f"{family}: {count['cases']} cases, {count['accepted']} accepted by OLD, "
              f"{count['different']} different", file=sys.stderr)
    return int(any(count["different"] for count in counts.values()))


parser = argparse.ArgumentParser(description=__doc__,
                                 formatter_class=argparse.RawDescriptionHelpFormatter)
parser.add_argument("old", metavar="OLD", type=os.path.abspath)
parser.add_argument("new", metavar="NEW", type=os.path.abspath)
parser.add_argument("--seed", type=int, default=0, help="draw other cases; default: 0")
parser.add_argument("--every", type=int, default=1, metavar="N", help="take only every N-th case")
ARGUMENTS = parser.parse_args()

# The modules of the matrix ask the program for its keys.
os.environ.update(PCS_BUILD=os.path.dirname(ARGUMENTS.old), PCS_SOURCE=str(SOURCE))
sys.path += [str(SOURCE / "tests/matrix"), str(SOURCE / "tests/helpers")]
sys.dont_write_bytecode = True

import jobs  # noqa: E402
import product  # noqa: E402
import rows  # noqa: E402

CATALOGUE = product.Catalogue()
with tempfile.TemporaryDirectory() as directory:
    sys.exit(main(ARGUMENTS, Path(directory)))
