"""A scenario of format 2 equals the scenario of format 1 that states its two defaults."""
from outcome import judge_sameness


def check_kind(subject):
    plain = subject.plain_job_of(subject.kind)
    for job in plain, {**plain, "costs.preset": "gpu-staged"}:
        defaults = {"collective.in_place": "true"} if job is plain else {}
        if subject.allows(job, "collective.nudging"):
            defaults["collective.nudging"] = "vgg"
        yield judge_sameness("format 2", subject.product.run({**defaults, **job}),
                             subject.product.run(job, {"format": 2}), "format", job)
