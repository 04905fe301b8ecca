"""same_metrics.py EXPECTED FOUND: every row of a report of 0.1.0 is in today's report.

The intervals of throughput within a run are not compared: those of 0.1.0 had the wrong coverage.
"""
import csv
import math
import re
import sys


def with_unit(metric):
    """These names have since got their units."""
    metric = re.sub(r"^(latency_[a-z0-9]+|sim_time)(?=\[|$)", r"\1_s", metric)
    return metric.replace("throughput[", "throughput_steps_per_s[")


def read(name, rename=str):
    with open(name) as file:
        return {(row["run_id"], row["kind"], row["bytes"], rename(row["metric"])): row
                for row in csv.DictReader(file)}


expected, found = read(sys.argv[1], with_unit), read(sys.argv[2])
assert expected, "no rows"
for key, row in expected.items():
    assert key in found, f"no row {key}"
    assert row["unit"] == found[key]["unit"], f"unit of {key}"
    is_corrected = row["metric"].startswith("throughput") and "batch" in row["method"]
    for column in ["value"] if is_corrected else ["value", "ci_low", "ci_high"]:
        if row[column]:
            old, new = float(row[column]), float(found[key][column])
            assert math.isclose(old, new, rel_tol=1e-8), f"{column} of {key}: {new}, was {old}"
