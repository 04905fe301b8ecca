"""A scenario without a format equals that of format 2, and that of format 1 with more keys."""
from outcome import judge_sameness


def check_kind(subject):
    plain = subject.plain_job_of(subject.kind)
    for job in plain, {**plain, "costs.preset": "gpu-staged"}:
        defaults = {"collective.in_place": "true"} if job is plain else {}
        if subject.allows(job, "collective.nudging"):
            defaults["collective.nudging"] = "vgg"
        if subject.allows(job, "gradients.lead_in"):
            defaults["gradients.lead_in"] = "64"
        counts_updates = subject.kind.name == "parameter-server"
        for stated in [{"format": 2}] + [{"format": 1, **defaults}] * (not counts_updates):
            yield judge_sameness(f"format {stated['format']}", subject.product.run(job),
                                 subject.product.run({**job, **stated}), "format", job)
