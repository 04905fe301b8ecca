"""Checks that includes point one way. Run it in the root of the source tree.

A directory belongs to the nearest part above it. A part may include only the parts listed for it,
directly or through them. Besides, sibling directories must not form a cycle, whatever their parts.
"""
import graphlib
import re
import sys
from pathlib import Path

USES = {
    "sim/base/processor": [],
    "sim/base/text": [],
    "sim/base/system": ["sim/base/text"],
    "sim/base/csv": ["sim/base/system"],
    "sim/base/yaml": ["sim/base/system"],
    "sim/base/version": ["sim/base/system"],
    "sim/kinds": [],
    "sim/pcoll": ["sim/base/processor"],
    "sim/kinds/rules": ["sim/kinds", "sim/pcoll", "sim/base/text"],
    "sim/scenario/schedule_file": ["sim/pcoll", "sim/base/csv"],
    "sim/bindings/python": ["sim/kinds/rules"],
    "workloads": ["sim/base/csv", "sim/base/processor", "sim/base/yaml"],
    "workloads/import": ["workloads"],
    "platforms": ["workloads"],
    "platforms/simgrid": ["platforms"],
    "sim/migrate": ["platforms/simgrid", "sim/base/version", "sim/kinds"],
    "analysis": ["sim/scenario"],
    "analysis/report/view": ["analysis"],
    "analysis/map": ["analysis/report/view"],
    "analysis/report/page": ["analysis/report/view"],
    "workloads/train": ["workloads"],
    "sim/machine/mpi": ["sim/pcoll"],
    "sim/machine": ["sim/pcoll", "platforms"],
    "sim/bindings/mpi": ["sim/machine/mpi", "sim/kinds/rules"],
    "sim/scenario": ["sim/kinds/rules", "sim/migrate", "sim/scenario/schedule_file",
                     "workloads/import", "workloads/train"],
    "sim/scenario/sweep_file": ["sim/scenario"],
    "sim/run/store": ["analysis"],
    "sim/run/policy": ["analysis"],
    "sim/run/results": ["sim/run/policy", "sim/run/store"],
    "sim/run/rank": ["sim/run/results"],
    "sim/run/rounds": ["sim/run/rank", "sim/machine"],
    "sim/run/compact": ["sim/run/rank", "sim/machine"],
    "sim/run/estimate": ["sim/run/compact", "sim/run/rounds"],
    "sim/run/launch": ["sim/run/estimate", "sim/machine/mpi", "sim/scenario/sweep_file"],
    "sim/run/messages": ["sim/run/rank", "sim/machine"],
    "sim/run": ["sim/run/launch", "sim/run/messages", "sim/run/rounds"],
    "sim/tools/compare/culprits": ["analysis"],
    "sim/tools/compare/answer": ["sim/tools/compare/culprits"],
    "sim/tools/compare/steps": ["sim/run", "sim/tools/compare/answer"],
    "sim/tools/fit": ["sim/run"],
    "sim/tools/compare/job": ["sim/tools/fit", "sim/tools/compare/steps"],
    "sim/tools/compare/trials": ["sim/tools/compare/job"],
    "sim/tools/compare": ["sim/tools/compare/trials"],
    "sim/tools/compare/findings": ["sim/tools/compare"],
    "sim/sweep": ["sim/run"],
    "sim/tools/validate": ["sim/run"],
    "sim/cli": ["analysis/map", "analysis/report/page", "sim/tools/compare", "sim/sweep",
                "sim/tools/validate"],
}

# Only these files know that earlier releases stored something else. Each reads a stored file.
READERS_OF_STORED_FILES = {
    "analysis/results/earlier_release.c": "summary.csv",
    "analysis/results/run_folder.c": "scenario.yaml",
    "analysis/results/saved_cells.c": "results.csv",
    "sim/run/store/stored_rows.c": "rows-I-of-N",
    "sim/scenario/base.c": "scenario.yaml",
    "sim/scenario/inspect.c": "scenario.yaml",
    "sim/scenario/keys/endings.c": "the overrides of sweep.yaml",
    "sim/scenario/load.c": "scenario.yaml",
    "sim/scenario/manifest.c": "manifest.yaml",
    "sim/scenario/stated.c": "the record in manifest.yaml",
    "sim/scenario/sweep_file/standalone.c": "scenario.yaml, which it copies to sweep.yaml",
    "sim/scenario/sweep_file/sweep_scenario.c": "sweep.yaml",
    "sim/sweep/earlier_plan.c": "the rows and scenarios of a sweep folder",
    "sim/sweep/results.c": "results.csv",
    "sim/sweep/unfinished.c": "sweep-pending",
}


def part_of(path):
    return next((str(parent) for parent in Path(path).parents if str(parent) in USES), None)


def read_includes():
    for top in "analysis", "platforms", "sim", "workloads":
        for source in sorted(Path(top).rglob("*")):
            if source.suffix not in (".c", ".h", ".cpp"):
                continue
            for header in re.findall(r'^#include "(.*/.*)"', source.read_text("utf-8"), re.M):
                yield str(source), header


def forbidden_includes(includes):
    allowed = {}
    for part in graphlib.TopologicalSorter(USES).static_order():  # This fails on a cycle.
        allowed[part] = {part}.union(*(allowed[used] for used in USES[part]))
        if not Path(part).is_dir():
            yield f"there is no directory {part}"
    for source, header in includes:
        if part_of(header) not in allowed.get(part_of(source), ()):
            yield f"{source}: {part_of(source)} must not include {header}"


def misplaced_migrations(includes):
    users = {source for source, header in includes
             if part_of(header) == "sim/migrate" != part_of(source)}
    for source in sorted(users - READERS_OF_STORED_FILES.keys()):
        yield f"{source} reads no stored file, so it must not include sim/migrate"
    for source in sorted(READERS_OF_STORED_FILES.keys() - users):
        yield f"{source} no longer includes sim/migrate; remove it from the list"


def directories_of(path):
    """From the outside in. sim holds no code, so its directories stand beside the top ones."""
    return [str(parent) for parent in reversed(Path(path).parents)
            if str(parent) not in (".", "sim")]


def sibling_cycles(includes):
    graph, examples = graphlib.TopologicalSorter(), {}
    for source, header in includes:
        for user, used in zip(directories_of(source), directories_of(header)):
            if user != used:
                graph.add(user, used)
                examples[used, user] = f"{source} includes {header}"
                break
    try:
        graph.prepare()
    except graphlib.CycleError as error:
        cycle = error.args[1]
        yield "a cycle between directories: " + "; ".join(map(examples.get, zip(cycle, cycle[1:])))


CHAIN = [("sim/cli/a/deep/x.c", "sim/cli/b/x.h"), ("sim/cli/b/x.c", "sim/cli/c/x.h")]
assert not any(sibling_cycles(CHAIN))
assert any(sibling_cycles([*CHAIN, ("sim/cli/c/x.c", "sim/cli/a/x.h")]))

INCLUDES = list(read_includes())
sys.exit("\n".join([*forbidden_includes(INCLUDES), *misplaced_migrations(INCLUDES),
                    *sibling_cycles(INCLUDES)]) or 0)
