"""A key changes the results, is refused for a true reason, or is named in a notice."""
import re

from jobs import kind_named
from outcome import fault, sound


def judge(subject, cell):
    before, after, name = cell.before, cell.after, cell.key.rpartition(".")[2]
    if before.code or after.code not in (0, 2):
        return fault("fails", cell.key, cell.job, before.messages + after.messages)
    if after.code:
        reason = re.search("expected it only with ?(.*)", after.messages)
        if reason and (not reason[1] or subject.meets({**cell.job, **cell.override}, reason[1])):
            return fault("false reason", cell.key, cell.job, after.messages)
        return sound("does not apply" if reason else "refused")
    if after.digest != before.digest:
        return sound("has an effect")
    if name in after.messages or after.text.count(name) > before.text.count(name):
        return sound("notice")
    return fault("silent", cell.key, cell.job, after.messages)


def check_cells(subject, cells):
    return (judge(subject, cell) for cell in cells)


def check_kind(subject):
    """With its defaults, a kind differs from sync, or a notice says why it does not."""
    if subject.kind.name == "sync":
        return
    job = subject.plain_job_of(subject.kind)
    own = subject.product.run(job)
    sync = subject.product.run(subject.job_of(kind_named("sync"), subject.kind.untuned))
    if own.step_s != sync.step_s:
        yield sound("has an effect")
    else:
        yield sound("notice") if own.messages else fault("silent", "collective.kind", job)
