"""In a sweep of sync and a kind over a key, each row has the right speedup or a reason for none."""
import math

from commands import one_line
from outcome import fault, sound

# These kinds are compared with a sync that these keys have not altered, if there is one.
PREFER_PLAIN = ("local-sgd", "diloco", "drop-compute")
ALTERING_KEYS = ("collective.every", "workload.compute_limit")


def is_plain(row):
    return not (float(row["staleness_max"] or 0) or float(row["compute_dropped"] or 0))


def expected_speedups(results, kind, key):
    """The baseline is sync with the same value, or else with the first one. A speedup is void
    if the two draw their compute times differently."""
    baselines = [row for row in results if row["kind"] == "sync"]
    if kind in PREFER_PLAIN and key in ALTERING_KEYS:
        baselines = list(filter(is_plain, baselines)) or baselines
    by_value = {row[key]: row for row in baselines}
    pairs = [(row, by_value.get(row[key], baselines[0])) for row in results if row["kind"] == kind]
    return sorted(float(row["goodput"]) / float(baseline["goodput"]) for row, baseline in pairs
                  if row["compute_draws"] == baseline["compute_draws"])


def judge(product, job, axes, key):
    kind = axes["collective.kind"][1]
    done, results = product.sweep(job, axes)
    said = one_line(f"{axes} {done.stderr} {done.stdout}")
    if done.returncode:
        return fault("the sweep is refused", key, job, said)
    rows = [row for row in product.report_last_sweep() if row["kind"] == kind]
    caveats = {name for row in rows for name in row["caveats"].split()}
    if "no-baseline" in caveats:
        return fault("no baseline", key, job, said)
    if not all(row["goodput"] for row in results):  # A run has ended before it could be measured.
        is_told = "Cannot tell" in said or "speedup to target" in said
        return sound("reason") if is_told else fault("no goodput", key, job, said)
    shown = sorted(float(row["value"]) for row in rows
                   if row["metric"] == "speedup_goodput" and row["value"])
    right = expected_speedups(results, kind, key)
    if key == "seed" and right:  # The report has one mean over the seeds.
        is_right = len(shown) == 1 and right[0] - 1e-9 <= shown[0] <= right[-1] + 1e-9
    else:
        is_right = len(shown) == len(right) and all(map(math.isclose, shown, right))
    if not is_right:
        return fault("other speedup", key, job, f"{shown} instead of {right}: {said}")
    if set(right) == {1} and not ("Add a plain sync" in said or "overlap=true" in said):
        return fault("the baseline is the kind", key, job, said)
    return sound("speedup")


def job_beside_sync(subject, cell):
    """Where it can, a kind does without its tuning, which sync would inherit."""
    kind = subject.kind
    if not kind.untuned:
        return cell.job
    tuning = subject.extend({}, kind.tuning)
    # The only round of diloco is measured.
    more = "ranks=4; warmup=0" if kind.name == "diloco" else ""
    job = subject.extend({key: value for key, value in cell.job.items() if key not in tuning},
                         f"{kind.untuned}; {more}")
    values = ["~"] if cell.after.code else ["~", cell.value]
    return cell.job if subject.product.list_sweep(job, {cell.key: values}).returncode else job


def is_only_for_sync(subject, cell):
    return (not subject.allows(cell.job, cell.key) and "train.model" not in cell.job and
            subject.allows({"collective.kind": "sync"}, cell.key))


def check_cells(subject, cells):
    kind = subject.kind.name
    if kind == "sync" and not (subject.preset and subject.preset.is_typical):
        return
    for cell in cells:
        if cell.after.code and not is_only_for_sync(subject, cell):
            continue
        job = job_beside_sync(subject, cell)
        first = None if cell.after.code else job.get(cell.key) or subject.default_of(cell)
        axes = {"collective.kind": ["sync", "solo" if kind == "sync" else kind],
                cell.key: [first or "~", cell.value]}
        if cell.after.code and cell.key == "collective.sparse":
            axes["collective.late"] = ["replace"]
        yield judge(subject.product, job, axes, cell.key)
