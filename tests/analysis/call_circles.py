"""The files of `analysis` do not call each other in circles, by the symbols of their objects."""
import graphlib
import os
import subprocess
from collections import defaultdict
from pathlib import Path

library = Path(os.environ["PCS_BUILD"], "analysis/libpcs_analysis.a")
files, uses = {}, defaultdict(set)
for line in subprocess.check_output(["nm", "-Ag", library], text=True).splitlines():
    file, (kind, name) = line.split(":")[-2], line.split()[-2:]
    if kind == "U":
        uses[file].add(name)
    elif name.startswith("pcs_"):
        files[name] = file
assert "pcs_report_finish" in files
graphlib.TopologicalSorter({file: {files[name] for name in names & files.keys()}
                            for file, names in uses.items()}).prepare()
