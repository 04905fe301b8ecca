"""Checks of the CUDA path on the stand-in. They run on every rank of a real job."""
import contextlib
import functools
import os
import random
import signal
import threading
import time
import warnings
from unittest import mock

import pytest
import torch
import torch.distributed as dist
from torch.nn.parallel import DistributedDataParallel

import pcoll_torch
import stand_in_cuda
import stand_in_nccl
from pcoll_torch import data_group, devices, gate, transport
from ranks import WARMUP, Events, assert_equal_on_all_ranks, main, wait_until

STEPS = 12
FIRST_BUCKET = 2**18  # DDP's first bucket takes parameters until it has 1 MiB.


@functools.cache
def stand_in():
    """Return the default stream and the list of NCCL groups. Threads must start after the fork."""
    return stand_in_cuda.install(), stand_in_nccl.install()


class _Layer(torch.autograd.Function):
    @staticmethod
    def forward(context, chain, weight, index, on_backward):
        context.arguments = weight.numel(), index, on_backward
        return chain.clone()

    @staticmethod
    def backward(context, chain):
        size, index, on_backward = context.arguments
        on_backward()
        gradient = torch.zeros(size)
        gradient[index].fill_(dist.get_world_size())
        return chain, gradient, None, None


class UnitVectors(torch.nn.Module):
    """Has two buckets. In both, the gradient of each rank and step is a unit vector of its own."""

    def __init__(self):
        super().__init__()
        self.last = torch.nn.Parameter(torch.zeros(STEPS * dist.get_world_size()))
        self.first = torch.nn.Parameter(torch.zeros(FIRST_BUCKET))

    def forward(self, index, between_buckets):
        chain = _Layer.apply(torch.zeros(()), self.last, index, between_buckets)
        return _Layer.apply(chain, self.first, index, lambda: None)


class Job:
    """Trains UnitVectors under a rule. The warm-up is over when the constructor returns."""

    def __init__(self, rule, backend="nccl", is_lazy=False, has_views=False, record=None):
        self.stream, groups = stand_in()
        self.stream.set_lazy(is_lazy)
        self.rank, self.last_rank = dist.get_rank(), dist.get_world_size() - 1
        self.events, self.steps = Events(), 0
        self.model = DistributedDataParallel(UnitVectors(), gradient_as_bucket_view=has_views)
        self.partial = pcoll_torch.attach(self.model, rule, backend=backend, record=record)
        self.nccl = groups[-1] if backend == "nccl" else None
        for _ in range(WARMUP):
            self.step()

    def step(self, between_buckets=lambda: None):
        self.model(self.steps * dist.get_world_size() + self.rank, between_buckets).backward()
        self.update()
        self.steps += 1

    def update(self):
        with torch.no_grad():
            for parameter in self.model.parameters():
                parameter.sub_(parameter.grad)
                parameter.grad.zero_()

    def finish(self):
        """Return how many weights show that a gradient was not applied exactly once."""
        for _ in self.partial.rest():
            self.update()
        self.partial.close()
        return int((~torch.isclose(self.weights(), torch.tensor(-1.0))).sum())

    def weights(self):
        return torch.cat([each.detach()[:self.steps * dist.get_world_size()]
                          for each in self.model.parameters()])


def train_with_a_late_rank(rule, **options):
    job, jitter = Job(rule, **options), random.Random(dist.get_rank())
    for step in range(WARMUP, STEPS):
        if rule != "sync" and job.rank == job.last_rank and step in (4, 8):
            job.events.wait(f"0-{step + 1}")
        job.step(lambda: job.stream.put(functools.partial(time.sleep, jitter.random() / 200)))
        job.events.set(f"{job.rank}-{step}")
    return job


def check_each_gradient_is_applied_once():
    for rule, options in [
        ("sync", {"is_lazy": True}),
        ("solo", {"is_lazy": True, "has_views": True}),
        ("solo max_staleness=2", {}),
        ("quorum 2 grace=2ms", {"has_views": True}),
        ("quorum 2 overlap=false", {"is_lazy": True}),
        ("solo", {"backend": "gloo", "is_lazy": True}),
    ]:
        job = train_with_a_late_rank(rule, **options)
        assert job.finish() == 0, rule
        assert_equal_on_all_ranks(job.weights())
        assert rule == "sync" or job.rank != job.last_rank or job.partial.max_queued >= 2
        assert job.nccl is None or job.nccl.endings == ["shutdown"]


def check_the_host_runs_ahead_of_the_backward_pass():
    for rule in ("sync", "solo grace=1000s"):
        job, releases = Job(rule), []
        for _ in range(2):
            job.step(lambda: releases.append(job.stream.hold()))  # A host that waits would hang.
            assert not stand_in_cuda.Event().record().query()
            releases.pop()()
        assert job.finish() == 0


def step_ahead_of_the_sum(job):
    """Make a step whose allreduce does not begin until the returned function is called."""
    job.stream.synchronize()
    release = job.nccl.stream.hold()
    job.step()
    job.stream.settle()
    return release


def check_the_update_waits_for_the_sum():
    job = Job("sync")
    step_ahead_of_the_sum(job)()
    assert job.finish() == 0


def check_close_waits_for_the_last_round():
    job = Job("sync")
    release = step_ahead_of_the_sum(job)
    confirm = job.partial._rounds._supervisor.confirm
    with mock.patch.object(job.partial._rounds._supervisor, "confirm",
                           lambda: (release(), confirm())):
        job.partial.close()
    assert job.nccl.endings == ["shutdown"]
    assert torch.allclose(job.weights(), torch.tensor(-1.0))


def count_early_arrivals():
    """Count the steps in which this rank arrives before its device has begun the step."""
    job, call, is_early = Job("sync", is_lazy=True), gate.Gate.call, []

    def note_arrival(self, step):
        is_early.append(not start.query())
        return call(self, step)

    with mock.patch.object(gate.Gate, "call", note_arrival):
        for _ in range(3):
            start = stand_in_cuda.Event().record()
            job.step()
    job.finish()
    assert len(is_early) == 3
    return sum(is_early)


def check_a_rank_arrives_when_its_device_does():
    assert count_early_arrivals() == 0


@contextlib.contextmanager
def removed(method, in_helper):
    """Make a method of _Cuda do nothing, either in the helper thread or in the training loop."""
    real, (default, _) = getattr(devices._Cuda, method), stand_in()

    def mutant(*arguments):
        if (torch.cuda.current_stream() is not default) != in_helper:
            real(*arguments)

    with mock.patch.object(devices._Cuda, method, mutant):
        yield


def check_removed_synchronizations_are_exposed():
    with removed("run_after", in_helper=True):
        job = Job("sync", is_lazy=True)
        job.step()
        assert job.finish() > 0
    with removed("run_after", in_helper=False):
        job = Job("sync")
        step_ahead_of_the_sum(job)()
        assert job.finish() > 0
    with removed("synchronize", in_helper=False):
        assert count_early_arrivals() == 3


def leave_during_a_round(leave):
    """The last rank contributes its first bucket, and leaves once the others have their sums."""
    job = Job("sync")

    def wait_and_leave():
        for rank in range(job.last_rank):
            job.events.wait(f"ahead-{rank}")
        wait_until(lambda: job.partial._rounds._supervisor.started)
        leave()

    if job.rank == job.last_rank:
        with pytest.raises(ZeroDivisionError):
            job.step(wait_and_leave)
        job.partial.close()
        assert job.nccl.endings == ["abort"]
        return None
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        job.step()
        job.events.set(f"ahead-{job.rank}")
        job.stream.synchronize()  # as in loss.item(); the timeout is 30 minutes
    assert any("incomplete sum" in str(each.message) for each in caught)
    assert job.nccl.endings == ["abort"]
    return job


def check_a_departure_ends_a_running_round():
    for next_call in (Job.step, Job.finish, lambda job: job.partial.close()):
        if job := leave_during_a_round(lambda: 1 / 0):
            with pytest.raises(RuntimeError, match=f"rank {job.last_rank} .*exited.*incomplete"):
                next_call(job)
            job.partial.close()


def check_a_departure_lets_an_earlier_round_complete():
    job = Job("sync")
    if job.rank == 0:  # Its last bucket has been summed, but its stream has not noticed yet.
        sum_, supervisor = job.nccl._sum, job.partial._rounds._supervisor

        def slow_sum(tensor):
            sum_(tensor)
            wait_until(lambda: tensor.numel() == FIRST_BUCKET or supervisor._verdict)

        job.nccl._sum = slow_sum
    job.step()
    job.stream.synchronize()
    job.partial.close()
    assert job.nccl.endings == ["shutdown"]


def check_an_aborted_round_is_not_published():
    job = Job("solo")
    if job.rank == job.last_rank:  # It is away while the round starts and while it is aborted.
        release = job.nccl.stream.hold()
        job.events.set("held")
        wait_until(lambda: job.partial._rounds._sums)  # The round is launched.
        job.events.set("started")
        wait_until(lambda: job.nccl.endings)
        release()
        job.partial._rounds._helper.join()
        with pytest.raises(RuntimeError, match="rank 0 .*exited") as failure:
            job.step()
        assert "incomplete" not in str(failure.value) and job.steps == WARMUP
    elif job.rank == 0:
        job.events.wait("held")
        with pytest.raises(ZeroDivisionError):
            job.step(lambda: (job.events.wait("started"), 1 / 0))
    else:
        wait_until(lambda: job.nccl.endings)
    job.partial.close()


def check_an_error_of_nccl_is_raised():
    job = Job("sync")
    with warnings.catch_warnings(), pytest.raises(RuntimeError):
        warnings.simplefilter("ignore")
        release = step_ahead_of_the_sum(job)
        job.nccl.asynchronous_error = RuntimeError("remote process exited or network error")
        release()
        job.step()
    assert job.steps == WARMUP + 1 and job.nccl.endings == ["abort"]


def check_a_timeout_frees_a_blocked_host():
    job = Job("quorum 2")
    if job.rank != 0:  # The last rank stalls between its buckets, and the others are away.
        def stall():
            job.events.set("stalled")
            wait_until(lambda: job.nccl.endings)

        with pytest.raises(RuntimeError, match="has failed"):
            if job.rank != job.last_rank:
                wait_until(lambda: job.nccl.endings)
            job.step(stall)
        return
    guard = job.partial._rounds._supervisor.guard
    # Only the wait for the launched round may time out.
    job.partial._rounds._supervisor.guard = lambda timeout_s: guard(0.05)
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        job.events.wait("stalled")
        job.step()
        job.stream.synchronize()
    with pytest.raises(RuntimeError, match="timeout_s.*incomplete"):
        job.step()


def check_the_communicator_is_nonblocking_where_that_works():
    stand_in()
    for version, is_blocking in ((2, 27, 5), False), ((2, 26, 2), True), ((2, 10, 3), True):
        with mock.patch.object(torch.cuda.nccl, "version", lambda: version):
            job = Job("sync")
            job.partial.close()
        assert job.nccl.is_blocking == is_blocking
        assert job.nccl.timeout.total_seconds() == 2 * 1800 + 30


def check_an_abort_waits_for_a_call_and_refuses_further_ones():
    job = Job("sync")
    group = job.partial._rounds._group
    aborter = threading.Thread(target=group.abort)

    def abort_from_inside(tensors):
        aborter.start()
        wait_until(lambda: group._is_aborted)
        aborter.join(0.1)
        assert not job.nccl.endings

    job.nccl.allreduce = abort_from_inside
    with mock.patch.object(data_group, "_NCCL_CALL_S", 1000):
        group.allreduce(torch.zeros(1))
        aborter.join()
    assert job.nccl.endings == ["abort"]
    with pytest.raises(RuntimeError, match="was aborted"):
        group.allreduce(torch.zeros(1))
    dist.barrier()
    job.partial.close()


def short_deadlines():
    return mock.patch.multiple(transport, SHUTDOWN_TIMEOUT_S=0.5, ABORT_TIMEOUT_S=0.1)


def check_close_returns_from_a_hanging_shutdown():
    job = Job("sync")
    release = job.nccl.stream.hold()
    dist.barrier()
    if job.rank == 0:
        with short_deadlines():
            job.partial.close()
        wait_until(lambda: job.partial._rounds._group._is_aborted)
    dist.barrier()
    release()
    job.partial.close()


def check_close_returns_from_a_hanging_abort():
    job = Job("sync", record="stuck")
    dist.barrier()
    if job.rank != 0:
        job.events.wait("ahead")
        job.partial.close()
        return
    with job.nccl._mutex, short_deadlines(), warnings.catch_warnings():
        warnings.simplefilter("ignore")
        job.step()
        job.events.set("ahead")
        with pytest.raises(RuntimeError, match="incomplete"):
            job.partial.close()
    job.stream.synchronize()


def is_killed():
    """This must be the last function of a launch."""
    job = leave_during_a_round(lambda: os.kill(os.getpid(), signal.SIGKILL))
    with pytest.raises(RuntimeError, match=f"rank {job.last_rank} .*exited.*incomplete"):
        job.step()


if __name__ == "__main__":
    main(globals())
