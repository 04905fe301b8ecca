"""The device of a rank, and how to keep it busy. The class Gpu has never run on a GPU."""
import os
import time
from typing import Any, Callable, Optional

import torch
import torch.cuda.nccl

from ..adapters.c10d import dist
from .options import UsageError

Duration = Callable[[], float]  # Calling it waits for some work and returns its seconds.
_MIN_KERNEL_S = 0.001  # Shorter kernels would fill CUDA's launch queue, which blocks the host.


class Machine:
    """The CPU, whose work is a sleep, so that ranks may share cores."""

    is_asynchronous = False
    usual_gradient_bytes = 16e6

    def __init__(self, device: torch.device) -> None:
        self.device = device
        self.backends = ["gloo"]  # The last one is that of the job itself.

    def choose_backends(self, wanted: Optional[str]) -> list[str]:
        if wanted and wanted not in self.backends:
            raise UsageError(f"--backend {wanted} needs GPUs and a PyTorch that was built with it")
        return [wanted] if wanted else self.backends

    def describe(self) -> str:
        return "CPU"

    def work(self, seconds: float) -> None:
        """Give the device work for about this long."""
        time.sleep(seconds)

    def measure(self, action: Callable[[], None]) -> Duration:
        start = time.perf_counter()
        action()
        seconds = time.perf_counter() - start
        return lambda: seconds

    def synchronize(self) -> None:
        """Wait for the training loop's work on the device."""

    def peak_bytes(self) -> int:
        """Return the peak of the device's own memory."""
        return 0


class Gpu(Machine):
    """A GPU, whose work is a series of matrix products."""

    is_asynchronous = True
    usual_gradient_bytes = 256e6

    def __init__(self, device: torch.device) -> None:
        super().__init__(device)
        self._cuda: Any = torch.cuda
        self._cuda.set_device(device)
        self.backends += ["nccl"] if dist.is_nccl_available() else []
        self._owed_s = 0.0  # work that was too short for a kernel so far
        for size in (2**power for power in range(7, 14)):
            self._factor = torch.zeros(size, size, device=device)
            self._product = torch.empty_like(self._factor)
            self._kernel_s = min(self.measure(lambda: self._multiply(4))() for _ in range(3)) / 4
            if self._kernel_s >= _MIN_KERNEL_S:
                break

    def describe(self) -> str:
        name = f"{self._cuda.get_device_name(self.device)}, CUDA {torch.version.cuda}"
        if "nccl" not in self.backends:
            return name
        return f"{name}, NCCL {'.'.join(map(str, self._cuda.nccl.version()))}"

    def work(self, seconds: float) -> None:
        count, self._owed_s = divmod(self._owed_s + seconds, self._kernel_s)
        self._multiply(int(count))

    def measure(self, action: Callable[[], None]) -> Duration:
        start, end = (self._cuda.Event(enable_timing=True) for _ in range(2))
        start.record()
        action()
        end.record()

        def duration() -> float:
            end.synchronize()
            return float(start.elapsed_time(end)) / 1000

        return duration

    def synchronize(self) -> None:
        self._cuda.current_stream().synchronize()

    def peak_bytes(self) -> int:
        return int(self._cuda.max_memory_allocated(self.device))

    def _multiply(self, count: int) -> None:
        for _ in range(count):
            torch.mm(self._factor, self._factor, out=self._product)


def select(kind: Optional[str]) -> Machine:
    if kind == "cpu" or (kind is None and not torch.cuda.is_available()):
        return Machine(torch.device("cpu"))
    if not torch.cuda.is_available():
        raise UsageError("--device cuda: PyTorch finds no GPU")
    index, count = int(os.environ.get("LOCAL_RANK", 0)), torch.cuda.device_count()
    if index >= count:
        raise UsageError(f"local rank {index} has no GPU, because this host has only {count}; "
                         "start one rank per GPU, or pass --device cpu")
    return Gpu(torch.device("cuda", index))
