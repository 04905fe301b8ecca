"""Lets a function of the calling process answer as a policy.

pcollsim starts a shell script, which connects its standard streams to two FIFOs.
"""
import io
import json
import os
import select
import shlex
import uuid
import warnings
from contextlib import ExitStack, suppress
from pathlib import Path

from . import Error
from ._process import Process
from ._streams import write_all
from .policy import Past, Policy, RunInfo, _answer, _label_warnings

# A FIFO opens without waiting while it is also open in both directions, so the script cannot hang
# if the caller has been killed.
SCRIPT = """\
#!/bin/sh
# {identity}
cd {directory} || exit
exec 5<> answers 3< answers 5<> questions 4> questions 5>&-
command -p cat <&3 4>&- &
exec > /dev/null
command -p cat >&4
"""
POLL_MS = 20


class Relay:
    def __init__(self, function: Policy, directory: Path) -> None:
        self.function = function
        self.directory = directory
        self.script = directory / "function"
        os.mkfifo(directory / "questions", 0o600)
        os.mkfifo(directory / "answers", 0o600)
        # The script's bytes enter the data digest. What a function does depends on more than its
        # code, such as its closure and its globals, so no two runs may claim the same policy.
        text = SCRIPT.format(identity=uuid.uuid4(), directory=shlex.quote(str(directory)))
        self.script.write_bytes(os.fsencode(text))
        self.script.chmod(0o700)
        self.held = ExitStack()

    def __enter__(self) -> "Relay":
        """Opens the FIFOs before the script does, which would otherwise find them at their end."""
        self.questions = self.open("questions", os.O_RDONLY | os.O_NONBLOCK)
        self.own_reader = self.open("answers", os.O_RDONLY | os.O_NONBLOCK)
        self.answers = self.open("answers", os.O_WRONLY)
        return self

    def __exit__(self, *exception: object) -> None:
        self.held.close()

    def open(self, name: str, flags: int) -> io.FileIO:
        descriptor = os.open(self.directory / name, flags)
        return self.held.enter_context(io.FileIO(descriptor, "w" if flags & os.O_WRONLY else "r"))

    def attend(self, process: Process) -> None:
        """Answers until the run ends. If the program fails, its own message says why."""
        poll = select.poll()
        poll.register(self.questions, select.POLLIN)
        while not poll.poll(POLL_MS):
            if process.poll() is not None:
                return
        self.own_reader.close()  # Writing now fails if the script has ended.
        os.set_blocking(self.questions.fileno(), True)
        with self.answers, io.BufferedReader(self.questions) as lines, suppress(BrokenPipeError):
            members = (json.loads(line) for line in lines if line.endswith(b"\n"))
            run = None
            for question in members:
                if run is None:
                    run = RunInfo(question)
                    for warning in _label_warnings(run):
                        warnings.warn(warning)
                else:
                    write_all(self.answers.fileno(), self.ask(Past(run, question)))

    def ask(self, past: Past) -> bytes:
        try:
            return _answer(self.function, past)
        except Exception as error:
            raise Error(f"the policy failed in round {past.round}: "
                        f"{type(error).__name__}: {error}") from error
