"""Runs scenarios, and reads and prints tables, for the scripts that check pcollsim's figures."""
import argparse
import csv
import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path

DATA = Path(__file__).resolve().with_name("data")
Row = dict[str, str]
Keys = Mapping[str, object]


def find_program(name: str) -> str:
    path = shutil.which(name)
    if not path:
        raise argparse.ArgumentTypeError(
            f"there is no program '{name}'; give the path of pcollsim, such as build/pcollsim")
    return os.path.abspath(path)


def argument_parser(description: str) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=description,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", metavar="PCOLLSIM", nargs="?", default="pcollsim",
                        type=find_program, help="the program to check; by default the one in PATH")
    return parser


def read(path: Path) -> list[Row]:
    return list(csv.DictReader(path.read_text("utf-8").splitlines()))


def run(program: str, scenario: Keys, files: Mapping[str, Iterable[str]] = {},
        options: Sequence[str] = ()) -> dict[str, list[Row]]:
    """Runs the scenario beside files with the given lines, and returns its tables by name."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "job.yaml").write_text(json.dumps(scenario))
        for name, lines in files.items():
            Path(folder, name).write_text("".join(f"{line}\n" for line in lines))
        result = subprocess.run([program, "run", "job.yaml", "-q", "-o", "out", *options],
                                cwd=folder, text=True, capture_output=True)
        if result.returncode:
            sys.exit(f"{result.stderr}{program} failed on this scenario: {json.dumps(scenario)}")
        return {path.stem: read(path) for path in Path(folder, "out").glob("*.csv")}


def print_table(labels: list[str], figures: list[str], rows: Iterable[Sequence[object]]) -> None:
    """Prints Markdown. The columns of figures follow those of labels, and are aligned right."""
    print("|", " | ".join(labels + figures), "|")
    print("|" + "---|" * len(labels) + "--:|" * len(figures))
    for row in rows:
        print("|", " | ".join(map(str, row)), "|", flush=True)
    print()
