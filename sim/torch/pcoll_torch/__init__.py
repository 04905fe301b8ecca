"""Measure a DistributedDataParallel job, and run it without waiting for stragglers.

    record(model, "times")         # measure step times for `pcollsim compare times`
    replay(schedules, ...)         # check how a model learns with late gradients
    attach(model, "quorum 75%")    # train with a partial allreduce

The reference is docs/pytorch.md in pcollsim.
"""
from .hook import PartialAllreduce, attach
from .learning import replay
from .outcome import Outcome
from .recorder import Recorder, record
from .schedules import Schedule, read_schedule
from .training import train

__all__ = ["Outcome", "PartialAllreduce", "Recorder", "Schedule", "attach", "read_schedule",
           "record", "replay", "train"]
