"""The ways in which a job under attach() can end. Each function needs a launch of its own."""
import os
import signal
import sys
import threading
from pathlib import Path

import torch.distributed as dist

import pcoll_torch
from ranks import WIDE, main, network, train, wait_until, wrap


def has_exited(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] == "Z"
    except (FileNotFoundError, ProcessLookupError):
        return True


def ends_while_a_rank_is_behind():
    first_pid = [os.getpid()]
    dist.broadcast_object_list(first_pid)
    model = wrap(network())
    pcoll_torch.attach(model, "solo")

    def before(step):
        if dist.get_rank() == 2 and step == 5:
            wait_until(lambda: has_exited(first_pid[0]))

    train(model, 10, before)


def destroys_the_process_group():
    ends_while_a_rank_is_behind()
    dist.destroy_process_group()


def fail_on_rank_one(rule, failure):
    model = wrap(network())
    pcoll_torch.attach(model, rule, record="times")
    train(model, 1000, lambda step: dist.get_rank() == 1 and step == 20 and failure())


def raises():
    fail_on_rank_one("solo", lambda: 1 / 0)


def calls_exit():
    fail_on_rank_one("sync", lambda: sys.exit(1))


def is_killed():
    fail_on_rank_one("majority max_staleness=2", lambda: os.kill(os.getpid(), signal.SIGKILL))


class HalfSentGroup:
    """Behaves as a gloo group does when its connections close in the middle of a message."""

    def __init__(self):
        self.has_work = threading.Event()

    def allreduce(self, tensors):
        self.has_work.set()
        return self

    def wait(self):
        threading.Event().wait()

    def __del__(self):
        if self.has_work.is_set():
            self.wait()


def fail_within_a_message(failure):
    model = wrap(network(WIDE))
    partial = pcoll_torch.attach(model, "sync", record="times")
    train(model, 20)
    dist.barrier()
    data = partial._rounds._group
    data.connected, data._group = data._group, HalfSentGroup()
    has_work = data._group.has_work

    def fail_in_backward(layer, inputs, output):
        output.register_hook(lambda _: has_work.wait() and failure())

    if dist.get_rank() == 1:  # Its first bucket is in the round, and its last one never comes.
        model.module[0].register_forward_hook(fail_in_backward)
    train(model, 1)


def raises_within_a_message():
    fail_within_a_message(lambda: 1 / 0)


def is_killed_within_a_message():
    fail_within_a_message(lambda: os.kill(os.getpid(), signal.SIGKILL))


if __name__ == "__main__":
    main(globals())
