"""The product compiles without a warning where a plain char is unsigned, as it is on ARM."""
import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

TESTS = Path(os.environ["PCS_SOURCE"], "tests")
entries = json.loads(Path(os.environ["PCS_BUILD"], "compile_commands.json").read_text())
sources = {entry["file"]: entry for entry in entries if TESTS not in Path(entry["file"]).parents}
assert sources

failed = [file for file, entry in sources.items()
          if subprocess.run([*shlex.split(entry["command"]), "-fsyntax-only", "-funsigned-char",
                             "-Werror"], cwd=entry["directory"]).returncode != 0]
sys.exit("\n".join(f"{file} has a warning if char is unsigned" for file in failed) or 0)
