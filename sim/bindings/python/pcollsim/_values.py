"""Writes Python values as the YAML of scenarios, sweeps and overrides."""
import json
import math
import os
from collections.abc import Iterable, Mapping
from typing import Any

# The values of these keys name either something built in or a file.
FILE_ENDINGS = {"preset": (".yaml", ".yml"), "layers": (".csv",)}
# numpy.geomspace() goes through logarithms, so its error grows with the exponent.
ROUNDING_ULPS = 64


def names_file(key: str, text: str) -> bool:
    last = key.rpartition(".")[2]
    if last in FILE_ENDINGS:
        return "/" in text or text.endswith(FILE_ENDINGS[last])
    return (last in ("file", "hostfile") or last.endswith("_file")) and text != ""


def whole_if_near(value: float) -> float:
    """A whole number of ranks or bytes may come from arithmetic, as in 1e6 or 7.999999999999999."""
    if not abs(value) < 2**53:
        return value
    whole = round(value)
    # A number next to 0 or 1 may be meant to stay inside an open interval.
    tolerance = ROUNDING_ULPS * math.ulp(value) if whole > 1 else 0
    return whole if abs(value - whole) <= tolerance else value


def to_plain(value: Any, key: str = "") -> Any:
    """File names become absolute, because pcollsim would start them from the temporary file."""
    if isinstance(value, os.PathLike) or isinstance(value, str) and names_file(key, value):
        return os.path.join(os.getcwd(), os.path.expanduser(value))
    if value is None or isinstance(value, (str, int)):
        return value
    if isinstance(value, float):
        return whole_if_near(float(value))
    if isinstance(value, Mapping):
        return {str(name): to_plain(item, str(name)) for name, item in value.items()}
    if getattr(value, "shape", None) == ():
        item = value.item()
        # The text of NumPy's float32 has the digits that the user wrote.
        return to_plain(float(str(value)) if isinstance(item, float) else item, key)
    if isinstance(value, Iterable) and not isinstance(value, bytes):
        items = sorted(value) if isinstance(value, (set, frozenset)) else value
        return [to_plain(item, key) for item in items]
    raise TypeError(f"{key} cannot have the value {value!r}; expected a text, a number, a truth "
                    "value, a path, a list or a dict")


def to_yaml(value: Any, key: str = "") -> str:
    return json.dumps(to_plain(value, key), ensure_ascii=False)
