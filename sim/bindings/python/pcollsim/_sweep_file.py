"""Builds the contents of a sweep file from the arguments of sweep()."""
from typing import Any

from ._values import to_plain

LABEL = "collective.policy"


def label_partial_kinds(sweep: dict[str, Any]) -> None:
    """If the kind varies, the label becomes an axis, which other kinds leave out silently."""
    axes = {key for group in (sweep["vary"], *sweep["zip"]) if isinstance(group, dict)
            for key in group}
    if axes & {"collective.kind", "collective"} and LABEL not in axes and LABEL in sweep["set"]:
        sweep["zip"].append({LABEL: [sweep["set"].pop(LABEL)]})


def build(scenario: Any, overrides: Any, vary: Any, zipped: Any, repeat: int) -> dict[str, Any]:
    sweep: dict[str, Any] = to_plain({
        "scenario": scenario, "set": overrides, "vary": vary or {}, "zip": zipped or [],
        "repeat": repeat})
    if not isinstance(sweep["zip"], list):
        sweep["zip"] = [sweep["zip"]]
    label_partial_kinds(sweep)
    return sweep
