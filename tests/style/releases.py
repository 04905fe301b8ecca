"""Checks that only sim/migrate names earlier releases. Run it in the root of the source tree."""
import re
import sys
from pathlib import Path

RELEASE = re.compile(r"releases?( up to| before| after| since)? \d+\.\d", re.I)

sys.exit("\n".join(
    f"{source}: {found[0]}: what depends on a release belongs in sim/migrate"
    for top in ("analysis", "platforms", "sim", "workloads") for source in Path(top).rglob("*")
    if source.suffix in (".c", ".h", ".cpp", ".py") and source.parent != Path("sim/migrate")
    and (found := RELEASE.search(source.read_text("utf-8")))) or 0)
