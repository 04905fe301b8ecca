"""Finds the program pcollsim, and starts it as the command that pip installs."""
import os
import re
import signal
import sys
from pathlib import Path
from typing import Optional

PACKAGE = Path(__file__).resolve().parent
BUILD_LOG = PACKAGE / "build.log"  # It exists if pip has tried to compile the program.
IS_IN_CHECKOUT = PACKAGE.match("sim/bindings/python/pcollsim")  # as after pip install --editable
FIRST_ERROR = re.compile(r"^CMake Error|\berror:|\bundefined reference\b")
ERROR_LINES = 20

NO_PROGRAM = """\
pcollsim: this installation holds only the Python packages.
{advice}
Or run `./bootstrap.sh wheel` in a checkout of pcollsim, and then
`pip install --force-reinstall --no-deps dist/*.whl`.
docs/start/installing.md describes other ways."""
BUILD_FAILED = """\
pip could not compile the program:

{errors}

The whole log is {log}.
Remove the cause, and repeat `pip install` with the options
`--force-reinstall --no-cache-dir --no-deps`."""


def build_errors() -> str:
    """The log from its first error on, or else its end, without the lines of progress."""
    lines = [line for line in BUILD_LOG.read_text("utf-8", "replace").splitlines()
             if line.strip() and not re.match(r"-- |\[[ \d/%]+\]", line)]
    first = next((i for i, line in enumerate(lines) if FIRST_ERROR.search(line)), -ERROR_LINES)
    return "\n".join(lines[first:][:ERROR_LINES]).partition("\nCall Stack")[0]


def explain_missing_program() -> str:
    if BUILD_LOG.exists():
        advice = BUILD_FAILED.format(errors=build_errors(), log=BUILD_LOG)
    elif IS_IN_CHECKOUT:
        advice = f"To get the program, run `./bootstrap.sh build` in {PACKAGE.parents[3]}."
    else:
        advice = "Add the directory of the compiled program to PATH."
    return NO_PROGRAM.format(advice=advice)


def is_compiled(path: Path) -> bool:
    """A script could lead back to this launcher, as pip's script and a shim of pyenv do."""
    with path.open("rb") as file:
        return file.read(4) == b"\x7fELF"


def own_directory() -> Path:
    """Where the program is in the prefix or the build tree that holds this package."""
    if IS_IN_CHECKOUT:
        return PACKAGE.parents[3] / "build"
    if PACKAGE.match("libexec/pcollsim/python/pcollsim"):
        return PACKAGE.parents[3] / "bin"
    return PACKAGE.parents[1] if PACKAGE.match("python/pcollsim") else PACKAGE / "bin"


def find_program() -> Optional[Path]:
    """A program that was shipped with the package precedes PATH, and any other follows it.

    What pip has compiled may lack SimGrid or an MPI, so it must not hide the user's installation.
    """
    own, in_path = [PACKAGE / "bin", own_directory()], list(map(Path, os.get_exec_path()))
    for directory in in_path + own if BUILD_LOG.exists() or IS_IN_CHECKOUT else own + in_path:
        path = directory / "pcollsim"
        if path.is_file() and os.access(path, os.R_OK | os.X_OK) and is_compiled(path):
            return path
    return None


def main() -> int:
    program = find_program()
    if sys.argv[1:] == ["--python-path"] and (not program or PACKAGE in program.parents):
        print(PACKAGE.parent)
        return 0
    if not program:
        print(explain_missing_program(), file=sys.stderr)
        return 1
    # Python ignores these signals, and the program would inherit that.
    for number in signal.SIGPIPE, signal.SIGXFSZ:
        signal.signal(number, signal.SIG_DFL)
    os.execv(program, [str(program), *sys.argv[1:]])
