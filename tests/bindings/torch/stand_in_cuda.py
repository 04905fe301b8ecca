"""A stand-in for CUDA's streams and events, on which the unchanged class _Cuda runs.

A stream is a thread with a queue, and the tensors of floating-point type count as device memory.
The operations on them that a step needs are queued on the current stream. Any other operation that
reads one waits for that stream first, as item() does on a GPU.

The caching allocator and the stream handling of CUDA futures have no counterpart here.
"""
import collections
import contextlib
import functools
import os
import threading
import time
import traceback

import torch
from torch.utils._python_dispatch import TorchDispatchMode
from torch.utils._pytree import tree_flatten, tree_map

from pcoll_torch import devices

_QUEUED = {"add", "add_", "copy_", "div", "div_", "fill_", "mm", "mul", "mul_", "sub_", "zero_"}
_QUEUED_WITH_RESULT = {"clone", "linalg_vector_norm", "stack", "_to_copy"}
_READ_NO_DATA = {"detach", "empty_like", "new_empty", "new_empty_strided", "ones_like",
                 "zeros_like", "_reshape_alias", "_unsafe_view"}


class Stream:
    """Runs its work in order. A lazy stream does so only when something waits for that work.

    Running at once and running at the last moment are the two extremes that CUDA allows.
    """

    def __init__(self, device=None):
        self._changed = threading.Condition()
        self._queue = collections.deque()
        self._issued = self._demanded = self._finished = 0
        self._is_lazy = self._is_blocked = False
        threading.Thread(target=self._run, name="pcoll_stand_in", daemon=True).start()

    def set_lazy(self, is_lazy):
        self.synchronize()
        self._is_lazy = is_lazy

    def put(self, work):
        """Queue a function, and return its position."""
        with self._changed:
            self._queue.append(work)
            self._issued += 1
            if not self._is_lazy:
                self._demanded = self._issued
                self._changed.notify_all()
            return self._issued

    def has_finished(self, position):
        return self._finished >= position

    def finish(self, position):
        with self._changed:
            self._demanded = max(self._demanded, position)
            self._changed.notify_all()
            self._changed.wait_for(lambda: self.has_finished(position))

    def synchronize(self):
        self.finish(self._issued)

    def wait_event(self, event):
        self.put(functools.partial(self._block_on, event))

    def hold(self):
        """Stop the stream at this point, until the returned function is called."""
        release = threading.Event()
        self.put(release.wait)
        return release.set

    def settle(self):
        """Wait until the stream has run out of work or waits for another stream."""
        with self._changed:
            self._changed.wait_for(lambda: self._is_blocked or self.has_finished(self._issued))

    def _block_on(self, event):
        with self._changed:
            self._is_blocked = not event.query()
            self._changed.notify_all()
        event.synchronize()
        self._is_blocked = False

    def _run(self):
        while True:
            with self._changed:
                self._changed.wait_for(lambda: self._finished < self._demanded)
                work = self._queue.popleft()
            try:
                work()
            except BaseException:  # Nothing else would notice, and the test would hang.
                traceback.print_exc()
                os._exit(1)
            del work
            with self._changed:
                self._finished += 1
                self._changed.notify_all()


class Event:
    def __init__(self, enable_timing=False):
        self._has_timing, self._time = enable_timing, None

    def record(self, stream=None):
        self._stream = stream or torch.cuda.current_stream()
        self._position = self._stream.put(self._reach)
        return self

    def query(self):
        return self._stream.has_finished(self._position)

    def synchronize(self):
        self._stream.finish(self._position)

    def elapsed_time(self, end):
        if not all(event._has_timing and event.query() for event in (self, end)):
            raise RuntimeError("both events must have timing enabled and be complete")
        return 1000 * (end._time - self._time)

    def _reach(self):
        self._time = time.perf_counter()


def is_on_device(value):
    return torch.is_tensor(value) and value.is_floating_point()


class _Asynchronous(TorchDispatchMode):
    @classmethod
    def _should_skip_dynamo(cls):
        return False

    def __torch_dispatch__(self, operator, classes, args=(), kwargs=None):
        kwargs = kwargs or {}
        schema = operator._schema
        name = schema.name.partition("::")[2]
        is_view = not schema.is_mutable and any(each.alias_info for each in schema.returns)
        if is_view or name in _READ_NO_DATA or not any(map(is_on_device, tree_flatten(args)[0])):
            return operator(*args, **kwargs)
        if name in _QUEUED and schema.is_mutable:
            _queue(operator, args, kwargs)
            return kwargs.get("out", args[0])
        if name in _QUEUED_WITH_RESULT:
            result = operator(*args, **kwargs)  # It has the right shape, but stale values.
            _queue(lambda target, *rest, **named: target.copy_(operator(*rest, **named)),
                   (result, *args), kwargs)
            return result
        torch.cuda.current_stream().synchronize()
        return operator(*args, **kwargs)


def _queue(operator, args, kwargs):
    # An alias from `data` is unknown to autograd, and keeps the memory that the tensor has now.
    positional, named = tree_map(lambda each: each.data if torch.is_tensor(each) else each,
                                 (args, kwargs))
    torch.cuda.current_stream().put(lambda: operator(*positional, **named))


def install():
    """Make this thread and pcoll_torch use the stand-in for good. Return the default stream."""
    default, local = Stream(), threading.local()

    def current_stream(device=None):
        return getattr(local, "stream", default)

    @contextlib.contextmanager
    def stream(own):
        previous, local.stream = current_stream(), own
        try:
            with _Asynchronous():
                yield
        finally:
            local.stream = previous

    vars(torch.cuda).update(Stream=Stream, Event=Event, current_stream=current_stream,
                            stream=stream, set_device=lambda device: None)
    devices.select = lambda found: devices._Cuda(torch.device("cpu"))
    devices.Future = lambda devices=None: torch.futures.Future()
    _Asynchronous().__enter__()
    return default
