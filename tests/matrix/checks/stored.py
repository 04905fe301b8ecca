"""An override means the same for a scenario and for the copy in its result folder."""
from jobs import accepted, grouped_by_job, kind_named
from outcome import fault, judge_sameness, sound
from rows import KINDS, PRESETS


def compare(product, job, overrides):
    """Listing a sweep gives many run ids at once, so only the first and the suspects must run."""
    copy = product.run(job).scenario
    axes = {key: [one.get(key, "~") for one in overrides] for keys in overrides for key in keys}
    of_job, of_copy = (product.list_sweep(one, axes, "zip").stdout for one in (job, copy))
    if of_job and of_job != of_copy:
        yield fault("the copy changes a sweep", " ".join(axes), job,
                    set(of_job.splitlines()) - set(of_copy.splitlines()))
    for i, override in enumerate(overrides):
        if i > 0 and of_job and of_job == of_copy:
            yield sound("same")
        elif product.run(job, override).code == 2:
            yield sound("the original is refused")
        else:
            yield judge_sameness("the copy", product.run(job, override),
                                 product.run(copy, override), str(override), job)


def check_cells(subject, cells):
    for group in grouped_by_job(accepted(cells)):
        yield from compare(subject.product, group[0].job, [cell.override for cell in group])


def check_kind(subject):
    others = [subject.extend({}, f"kind={kind.name}; {kind.required}; {kind.tuning}")
              for kind in KINDS if kind != subject.kind]
    return compare(subject.product, subject.job, others)


def check_preset(subject):
    job = subject.job_of(kind_named("solo"),
                         f"platform.preset={subject.preset.name}; ranks=16; steps=4")
    names = [preset.name for preset in PRESETS if preset != subject.preset]
    for key, form in ("platform.preset", "%s"), ("platform", "{preset: %s}"):
        yield from compare(subject.product, job, [{key: form % name} for name in names])
