"""Everything that differs between the CPU and CUDA. The CUDA class has never run on a GPU."""
import contextlib
import time
import warnings
from typing import Any, ContextManager

import torch
from torch.futures import Future

# A point in a device's work: a clock reading on the CPU, and an event on CUDA.
Mark = Any


class Device:
    """The CPU, on which an operation is complete when its call returns."""

    def __init__(self, device: torch.device) -> None:
        self.torch_device = device

    def mark(self) -> Mark:
        """Mark the end of the work that this thread has issued so far."""
        return time.perf_counter()

    def has_reached(self, mark: Mark) -> bool:
        return True

    def seconds_between(self, first: Mark, second: Mark) -> float:
        return float(second - first)

    def run_after(self, mark: Mark) -> None:
        """Order this thread's further work after a mark from another thread."""

    def synchronize(self) -> None:
        """Wait for the work that this thread has issued."""

    def own_stream(self) -> ContextManager[Any]:
        """Let a helper thread's work run concurrently with the training loop's work."""
        return contextlib.nullcontext()

    def future(self) -> Future[torch.Tensor]:
        return Future()


class _Cuda(Device):
    """A GPU, which runs behind the host, so that times and ordering come from events."""

    def __init__(self, device: torch.device) -> None:
        super().__init__(device)
        self._cuda: Any = torch.cuda

    def mark(self) -> Mark:
        event = self._cuda.Event(enable_timing=True)
        event.record(self._cuda.current_stream(self.torch_device))
        return event

    def has_reached(self, mark: Mark) -> bool:
        return bool(mark.query())

    def seconds_between(self, first: Mark, second: Mark) -> float:
        first.synchronize()
        second.synchronize()
        return float(first.elapsed_time(second)) / 1000

    def run_after(self, mark: Mark) -> None:
        self._cuda.current_stream(self.torch_device).wait_event(mark)

    def synchronize(self) -> None:
        self._cuda.current_stream(self.torch_device).synchronize()

    def own_stream(self) -> ContextManager[Any]:
        torch.cuda.set_device(self.torch_device)
        return torch.cuda.stream(self._cuda.Stream(self.torch_device))

    def future(self) -> Future[torch.Tensor]:
        return Future(devices=[self.torch_device])


def select(devices: set[torch.device]) -> Device:
    """Return the implementation for a model whose parameters are on `devices`."""
    device = next(iter(devices))
    if len(devices) > 1 or device.type not in ("cpu", "cuda"):
        names = ", ".join(sorted(map(str, devices)))
        raise ValueError(f"the parameters are on {names}; expected the CPU or one CUDA device")
    if device.type == "cpu":
        return Device(device)
    warnings.warn("the CUDA path of pcoll_torch has never run on a GPU; before you rely on it, run "
                  "`python -m pcoll_torch.check` on your GPUs, as in `torchrun --nproc_per_node 8 "
                  "-m pcoll_torch.check`", stacklevel=4)
    return _Cuda(device)
