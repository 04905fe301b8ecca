"""Physical laws hold: gradients are conserved, and times are bounded, monotone and scale."""
import collections
import re

from jobs import accepted
from outcome import fault, sound

COMPUTE_S = 100e-6
BYTES_PER_S = 100e6
ROUNDING = 1e-9
SCALED_KEYS = frozenset("bytes grace cancel every overlap servers blocks compute_limit progress "
                        "sparse staging region max_staleness schedule".split())


def law(name, holds, key, job, detail=""):
    return sound(name) if holds else fault(f"not {name}", key, job, detail)


def check_traces(cell):
    run, steps = cell.after, cell.after.table("steps.csv")
    if not steps:
        return
    fates = collections.Counter(row["taken_round"] for row in steps)
    lost, left, skipped = (int(run.summary[name] or 0) for name in ("lost", "left_over", "skipped"))
    active = sum(int(row["active"]) for row in run.table("rounds.csv"))
    fresh = sum(row["fresh"] == "1" for row in steps)
    is_conserved = ((lost, left, skipped, active) == (fates["-1"], fates["-2"], fates["-3"], fresh)
                    and not (lost and run.stored_value("collective.late") == "accumulate")
                    and not (left and run.stored_value("collective.flush") == "true"))
    yield law("conserved", is_conserved, cell.key, cell.job, (lost, left, skipped, active, fresh))

    compute_s = collections.Counter()
    for row in steps:
        if row["bucket"] == "0":
            compute_s[row["rank"]] += float(row["compute_s"] or 0)
    yield law("above compute", max(compute_s.values()) <= run.time_s, cell.key, cell.job)


def slowed(subject, job, factor):
    """Returns the job on a cluster whose times are all stated, and multiplied by the factor."""
    job = {key: value for key, value in job.items()
           if not key.startswith(("platform.", "placement"))}
    job = subject.extend(
        job, "platform.preset=h100-ndr; ranks_per_node=2; costs.preset=ideal; call=1us; notice=1us;"
        "?round=3us; copy_in=1ns; take=1ns; reduce=1ns; copy_out=1ns;"
        f"inside=[1us + {16 // factor}GBps]; between=[5us + {2 // factor}GBps]")
    return {key: re.sub(r"\d+(?=[un]s)", lambda time: str(factor * int(time[0])), value)
            for key, value in job.items()}


def check_scaling(subject, cell):
    job = with_enough_steps({**cell.job, **cell.override})
    jobs = [slowed(subject, job, factor) for factor in (1, 2)]
    once, twice = map(subject.product.run, jobs)
    if once.code != 2 and once.summary["step_time_s"]:  # A target can end a run in its warm-up.
        ratio = twice.step_s / once.step_s
        yield law("scaling", abs(ratio - 2) < 0.01, cell.key, jobs[0], ratio)


def is_lowered(cell):
    """A preset or another row may have set a cost or size above the row's value."""
    key = "collective.bytes" if cell.key == "collective.elements" else cell.key
    if not re.match(r"costs\.(?!progress)|collective\.bytes", key):
        return False
    before, after = (float((run.stored_value(key) or "0").rstrip("s"))
                     for run in (cell.before, cell.after))
    return after < before


def judge_monotony(cell):
    cheap, dear = (cell.after, cell.before) if is_lowered(cell) else (cell.before, cell.after)
    ratio = dear.time_s / cheap.time_s
    if 0.98 < ratio < 1 - ROUNDING:
        return fault("faster by under 2 %", cell.key, cell.job, ratio)
    return law("monotone", ratio >= 1 - ROUNDING, cell.key, cell.job, ratio)


def with_enough_steps(job):
    """A server's steps are single gradients, and among a few of them one race decides the time."""
    return {**job, "steps": "8000"} if job["collective.kind"] == "parameter-server" else job


def check_cells(subject, cells):
    for cell in accepted(cells):
        yield from check_traces(cell)
        if cell.row.slows and subject.kind.waits:
            yield judge_monotony(cell)
        if cell.key.rpartition(".")[2] in SCALED_KEYS:
            yield from check_scaling(subject, cell)


def sizes_around_powers(stride):
    return [size for n in range(8, 25, stride) for size in (2**n - 32, 2**n)]


def check_sizes(subject, job, sizes, least_s_per_byte=0):
    key, previous_s = "collective.bytes", 0
    _, rows = subject.product.sweep(job, {key: map(str, sizes)})
    for size, row in zip(sizes, rows, strict=True):
        sized, step_s = {**job, key: str(size)}, float(row["step_time_s"])
        yield law("above compute", step_s >= COMPUTE_S, key, sized, step_s)
        if least_s_per_byte:
            # A rank beside the server needs no network, and the caveat says that it runs ahead.
            is_told = "fastest-rank" in row["caveats"].split()
            bounded_s = 1 / float(row["throughput_slowest"]) if is_told else step_s
            yield law("above bandwidth", bounded_s >= size * least_s_per_byte, key, sized, step_s)
        if previous_s and subject.kind.waits:
            ratio = (step_s - COMPUTE_S) / (previous_s - COMPUTE_S)
            yield law("monotone in size", ratio > 1 - ROUNDING, key, sized, ratio)
        previous_s = step_s


def check_kind(subject):
    """In each round a rank sends and receives a gradient, or at least half of its top 1 %."""
    kind = subject.kind
    job = subject.job_of(kind, f"compute={COMPUTE_S}s; node_bandwidth={BYTES_PER_S / 1e6}MBps;"
                               "routing=adaptive")
    has_few_sizes = not kind.waits or kind.is_sparse or kind.name in ("mpi", "dense")
    share = (0.005 if kind.is_sparse else 1) / int(job.get("collective.every", 1))
    sizes = [4096, 65536, 262144] if has_few_sizes else sizes_around_powers(4)
    return check_sizes(subject, with_enough_steps(job), sizes, 2 * share / BYTES_PER_S)


def gpu_jobs(gpus):
    """Yields settings and host files whose traffic differs from a plain two-level allreduce."""
    two_nodes, scattered = f"ranks={2 * gpus}", "node-0\nnode-1\n" * gpus
    stated = "ranks_per_node=4; between=[0us + 12GBps]"
    for schedule in "auto", "ring", "recursive-doubling", "rabenseifner", "swing":
        for settings, hosts in (
                (two_nodes, ""), (f"ranks={gpus + 1}", ""), (two_nodes, scattered),
                ("ranks=4; ranks_per_node=1", "node-0:4"),
                (f"ranks=8; {stated}; inside=[1us + 24GBps]", ""),
                (f"ranks=16; {stated}; inside=[1us + 10GBps]", ""),
                (f"ranks=64; {stated}; inside=[1us + 12GBps]; leaf_hosts=8; taper=8;"
                 "placement=round-robin-groups", "")):
            yield f"{settings}; schedule={schedule}", hosts
    # The ports are just slow enough to hide the NICs, but five nodes fold.
    yield f"ranks=20; {stated}; inside=[0us + 37GBps]; bytes=16MB; schedule=mixed-radix", ""
    yield f"ranks=7; {stated}; inside=[1us + 16GBps]; node_bandwidth=25GBps", ""
    yield f"{two_nodes}; kind=solo; schedule=ring", ""


def check_links(subject):
    """No link carries more bytes than its rate allows during the run."""
    base = subject.job_of(subject.kind, f"platform.preset={subject.preset.name}; steps=2;"
                                        "compute=0s; bytes=1GB; output.messages=true")
    cases = [(subject.model.spread, "")]
    if subject.model.name == "gpus":
        cases += gpu_jobs(int(subject.product.run(base).stored_value("platform.gpus")))
    for number, (settings, hosts) in enumerate(cases):
        if hosts:
            (subject.product.directory / f"hosts-{number}").write_text(hosts)
            settings += f"; placement=file; placement_file=hosts-{number}"
        job = subject.extend(base, settings)
        run = subject.product.run(job)
        busy_s, link = max((float(row["bytes"]) / float(row["bytes_per_s"]), row["link"])
                           for row in run.table("links.csv"))
        yield law("within link rates", busy_s <= run.time_s, "", job, (link, busy_s, run.time_s))


def check_preset(subject):
    job = subject.job_of(subject.kind,
                         f"compute={COMPUTE_S}s; steps=3; platform.preset={subject.preset.name}")
    return check_sizes(subject, job, sizes_around_powers(1))
