"""Calls the program, and turns its messages into errors and warnings."""
import os
import re
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Callable, Iterable, NamedTuple, Optional

from . import CaveatWarning, Error, _forecast
from ._program import PACKAGE, explain_missing_program, find_program

Process = subprocess.Popen[bytes]

# The user has never seen these files, so their names and lines would only confuse.
SCRATCH_YAML = re.compile(r"^.*/pcollsim-input-\w+/\w+\.yaml(:\d+)*: ", re.MULTILINE)
RELAY = re.compile(r"^.*/pcollsim-input-\w+/\w+/function: ", re.MULTILINE)
NOTICE = re.compile(r"(^|: )(warning|note): "
                    r"| is left out(: it|: unless|: without|, because) ")
CAVEAT = re.compile(r"^Caveat \(([\w-]+)\): .*(?:\n(?!Caveat \(|Note: |More: |- ).+)*",
                    re.MULTILINE)
ALTERED_BASELINE = re.compile(r"Note: .* Add a plain .*")
ERROR_LINES = 20
STOP_S = 10


class Output(NamedTuple):
    stdout: str
    stderr: str


def environment(program: Path) -> dict[str, str]:
    variables = {**os.environ, **_forecast.VARIABLES}
    if PACKAGE in program.parents:
        # Only the Python that has the wheel can run a policy file, and a notebook's kernel often
        # starts without its environment in PATH.
        variables["PATH"] = os.pathsep.join([os.path.dirname(sys.executable), *os.get_exec_path()])
    return variables


def stop(process: Process) -> None:
    """SIGTERM lets the program remove its unfinished result and end its own children."""
    try:
        process.terminate()
        process.wait(STOP_S)
    except subprocess.TimeoutExpired:
        pass
    finally:
        process.kill()
        process.wait()


def call(arguments: list[str], attend: Optional[Callable[[Process], None]] = None,
         variables: Optional[dict[str, str]] = None) -> Output:
    """Runs the program to its end. Meanwhile, `attend` may talk to it."""
    program = find_program()
    if not program:
        raise Error(explain_missing_program())
    # Unlike a pipe, a file never blocks the program while `attend` waits for it.
    with tempfile.TemporaryFile() as stdout, tempfile.TemporaryFile() as stderr:
        process = subprocess.Popen([program, *arguments], stdin=subprocess.DEVNULL, stdout=stdout,
                                   stderr=stderr, env={**environment(program), **(variables or {})})
        try:
            with _forecast.printing(stderr.fileno()):
                if attend:
                    attend(process)
                code = process.wait()
        finally:
            stop(process)
        stdout.seek(0)
        stderr.seek(0)
        results, messages = (file.read().decode(errors="replace") for file in (stdout, stderr))
    messages = RELAY.sub("the policy: ", SCRATCH_YAML.sub("", _forecast.NOTE.sub("", messages)))
    if code != 0:
        lines = messages.splitlines(keepends=True)
        if code < 0 or not lines:
            lines.append(f"pcollsim ended with {signal.strsignal(-code) if code < 0 else code}")
        sys.stderr.writelines(lines[:-ERROR_LINES])
        raise Error("".join(lines[-ERROR_LINES:]).strip())
    return Output(results, messages)


def find_notices(stderr: str) -> list[Warning]:
    return [UserWarning(line.strip()) for line in stderr.splitlines() if NOTICE.search(line)]


def take_notices(stderr: str) -> list[Warning]:
    """Returns the program's warnings and notes. The other lines are a policy's, and are printed."""
    lines = stderr.splitlines(keepends=True)
    sys.stderr.writelines(line for line in lines if not NOTICE.search(line))
    return find_notices(stderr)


def find_altered_baseline(stderr: str) -> list[Warning]:
    """Returns the report's note on a baseline that uses a rival's method, which no column shows."""
    return [UserWarning(text) for text in ALTERED_BASELINE.findall(stderr)]


def find_caveats(names: Iterable[str], finding: str) -> list[Warning]:
    """The tables name all caveats, but a finding explains only those of the rows that it shows."""
    texts = [" ".join(match[0].split()) for match in CAVEAT.finditer(finding)]
    # Only the finding can judge the length of the runs, because it has all their seeds.
    explained = [*CAVEAT.findall(finding), "short-run"]
    texts += [f"Caveat ({name}): docs/reference/caveats.md explains it."
              for name in dict.fromkeys(names) if name not in explained]
    return [CaveatWarning(text) for text in texts]
