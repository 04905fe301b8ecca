"""Builds the contents of a sweep file from the arguments of sweep()."""
from typing import Any

from ._values import to_plain

LABEL = "collective.policy"


def label_partial_kinds(sweep: dict[str, Any]) -> None:
    """If the kind varies, the label becomes an axis, which other kinds leave out silently."""
    axes = {key for group in (sweep["vary"], *sweep["zip"]) if isinstance(group, dict)
            for key in group}
    labels = {LABEL, "policy"}
    if axes & {"collective.kind", "kind", "collective"} and not axes & labels:
        for key in sorted(labels & sweep["set"].keys()):
            sweep["zip"].append({key: [sweep["set"].pop(key)]})


def build(scenario: Any, overrides: Any, vary: Any, zipped: Any, repeat: int) -> dict[str, Any]:
    sweep: dict[str, Any] = to_plain({
        "scenario": scenario, "set": overrides, "vary": vary or {}, "zip": zipped or [],
        "repeat": repeat})
    if not isinstance(sweep["zip"], list):
        sweep["zip"] = [sweep["zip"]]
    label_partial_kinds(sweep)
    return sweep
