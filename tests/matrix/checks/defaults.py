"""Stating the default that `info keys` gives changes neither the run id nor the results."""
from jobs import accepted, grouped_by_job
from outcome import judge_sameness


def check_cells(subject, cells):
    """All defaults of a job are stated at once, and singly only if that changes something."""
    for group in grouped_by_job(accepted(cells)):
        job, plain = group[0].job, group[0].before
        defaults = {cell.key: value for cell in group
                    if cell.key not in job and (value := subject.default_of(cell))}
        for key, value in defaults.items():
            stated = subject.product.run({**job, **defaults})
            if (stated.id, stated.digest) != (plain.id, plain.digest):
                stated = subject.product.run({**job, key: value})
            yield judge_sameness("stated default", plain, stated, key, {**job, key: value})
