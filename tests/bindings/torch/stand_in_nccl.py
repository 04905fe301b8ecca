"""Stand-ins for NCCL and for gloo's handling of CUDA tensors, on top of stand_in_cuda.py.

The behaviour is that of ProcessGroupNCCL.cpp in recent versions of PyTorch. A collective runs on
the group's own stream, and wait() only orders the current stream after it. A dead peer is never
reported. After abort() the kernels end with incomplete sums, and their works show no error.
shutdown() holds a mutex that abort() needs.

The ranks exchange their tensors through files in the working directory. Gloo would not do, because
an operation that is running in it sometimes misses an abort.
"""
import functools
import itertools
import secrets
import threading
import types
from pathlib import Path
from unittest import mock

import torch
import torch.distributed as dist

import pcoll_torch
from pcoll_torch import data_group
from stand_in_cuda import Event, Stream, is_on_device


class Work:
    def __init__(self, group, tensor):
        self._group, self._tensor, self._error = group, tensor, None
        self._end = Event().record(group.stream)

    def is_completed(self):
        self._error = self._error or self._group.asynchronous_error
        return bool(self._error) or self._end.query()

    def is_success(self):
        raise NotImplementedError("WorkNCCL::isSuccess() is deprecated")

    def wait(self):
        torch.cuda.current_stream().wait_event(self._end)
        if not is_on_device(self._tensor):  # Reading an integer does not wait for the stream.
            self._end.synchronize()
        if self._error:
            raise self._error
        return True


class Nccl:
    """`endings` lists the calls of shutdown() and abort(). A test may set `asynchronous_error`."""

    class Options:
        def __init__(self):
            self._timeout, self.config = None, types.SimpleNamespace(blocking=1)

    def __init__(self, store, rank, ranks, options):
        has_options = isinstance(options, self.Options)
        self.timeout = options._timeout if has_options else options
        self.is_blocking = not has_options or bool(options.config.blocking)
        self._mutex = threading.Lock()
        self.stream, self.endings, self.asynchronous_error = Stream(), [], None
        if rank == 0:
            store.set("name", secrets.token_hex(8))
        self._name, self._rank, self._ranks = store.get("name").decode(), rank, ranks
        self._numbers = itertools.count()
        self._aborted = threading.Event()

    def allreduce(self, tensors):
        if self.endings:
            raise RuntimeError("NCCL communicator was aborted")
        self.stream.wait_event(Event().record())
        self.stream.put(functools.partial(self._sum, tensors[0]))
        return Work(self, tensors[0])

    def shutdown(self):
        self.endings.append("shutdown")
        with self._mutex:
            self.stream.synchronize()

    def abort(self):
        self.endings.append("abort")
        with self._mutex:
            self._aborted.set()

    def _sum(self, tensor):
        number, draft = next(self._numbers), self._path("draft", self._rank)
        if self._aborted.is_set():
            return
        torch.save(tensor.data.clone(), draft)
        draft.rename(self._path(number, self._rank))
        paths = [self._path(number, rank) for rank in range(self._ranks)]
        while not all(map(Path.exists, paths)):
            if self._aborted.wait(0.001):
                return
        tensor.data.copy_(sum(map(torch.load, paths)))
        self._path(number - 1, self._rank).unlink(missing_ok=True)  # All ranks have read it.

    def _path(self, number, rank):
        return Path(f"nccl-{self._name}-{number}-{rank}.pt")


class _GlooOnDevice(dist.ProcessGroupGloo):
    """Reads a tensor when the current stream has produced it. Its wait() blocks the host."""

    def allreduce(self, tensors):
        torch.cuda.current_stream().synchronize()
        return super().allreduce(tensors)


def install():
    """Let attach() use the stand-ins. Return the list to which each new Nccl is added."""
    groups, attach, initialize = [], pcoll_torch.attach, data_group.DataGroup.__init__

    class ListedNccl(Nccl):
        def __init__(self, *arguments):
            super().__init__(*arguments)
            groups.append(self)

    def attach_with_stand_in(*arguments, backend, **options):
        def initialize_group(self, name, _, *others):
            with mock.patch.object(dist, "ProcessGroupGloo", _GlooOnDevice):
                initialize(self, name, backend, *others)

        # attach() refuses NCCL for parameters that really are on the CPU.
        with mock.patch.object(data_group.DataGroup, "__init__", initialize_group):
            return attach(*arguments, backend="gloo", **options)

    dist.ProcessGroupNCCL = ListedNccl
    torch.cuda.nccl.version = lambda: (2, 27, 5)
    pcoll_torch.attach = attach_with_stand_in
    return groups
