"""attach(): a DDP communication hook that does not wait for stragglers."""
import math
import secrets
import sys
import warnings
import zlib
from typing import Iterator, NamedTuple, Optional

import torch
from torch.futures import Future

from . import devices, hosts
from . import preconditions as checks
from .adapters import ddp
from .files import PathLike
from .gate import Gate
from .recorder import Recorder
from .recording import Call
from .rounds import Patience, Rounds

# With Python's default of 5 ms, each hop of a round waits that long for a busy rank's GIL.
_SWITCH_INTERVAL_S = 0.0005


class _Slot(NamedTuple):
    """The position of a parameter's gradient in the buckets."""

    parameter: torch.Tensor
    bucket: int
    offset: int
    stride: tuple[int, ...]


def attach(model: torch.nn.Module, rule: str, record: Optional[PathLike] = None, *,
           backend: Optional[str] = None, timeout_s: Optional[float] = None) -> "PartialAllreduce":
    """Average the gradients of a DDP model with a partial allreduce. Call this on all ranks.

    Step t of every rank receives the sum of round t, so the replicas keep identical weights under
    any optimizer. By default a gradient that misses its round is added to a later one.

    Args:
        model: a DistributedDataParallel model without a communication hook.
        rule: as in `pcollsim compare`, for example "quorum 75% max_staleness=2".
        record: a directory in which to record the run, for `pcollsim compare --measured`.
        backend: "gloo", which is the default, or "nccl" for a path that has never run on a GPU.
        timeout_s: how long a step waits for its round before it raises RuntimeError. By default
            the timeout of the model's process group applies to each step of the slowest rank.
    """
    wrapper = ddp.unwrap(model)
    if not isinstance(rule, str):
        raise TypeError(f"rule {rule!r}: expected a string such as 'quorum 75%'")
    if timeout_s is not None and not 0 < timeout_s < math.inf:
        raise ValueError(f"timeout_s {timeout_s!r}: expected a positive number of seconds")
    rule = " ".join(rule.split())
    gate = Gate(rule, ddp.dist.get_rank(), ddp.dist.get_world_size(), ddp.WARMUP_STEPS)
    backend = checks.choose_backend(wrapper, backend)
    checks.check_model(wrapper, gate, backend)
    device = devices.select({each.device for each in ddp.parameters(wrapper)})
    if len(set(ddp.gather(wrapper, zlib.crc32(f"{rule} {backend} {record is None}".encode())))) > 1:
        raise ValueError("the ranks passed different arguments to attach(); give all of them the "
                         "same rule, backend and record")
    checks.warn_about_rule(wrapper, gate, rule)
    if backend == "nccl":
        warnings.warn("partial rounds over NCCL have never run on a GPU, and any other NCCL call "
                      "during a step can deadlock with them; log over a gloo group", stacklevel=2)

    where = hosts.gather(wrapper)
    hosts.check_reachable(where)
    patience = Patience(timeout_s or ddp.timeout_s(wrapper), is_per_step=timeout_s is None)

    recorder = None if record is None else Recorder(wrapper, device, record, rule, backend)
    name = f"pcoll-{ddp.gather(wrapper, secrets.randbits(63))[0]}"
    rounds = Rounds(gate, device, name, backend, patience,
                    [f"rank {rank} on {host.name}" for rank, host in enumerate(where)])
    return PartialAllreduce(wrapper, device, gate, rounds, recorder)


class PartialAllreduce:
    """The handle that attach() returns. A loop with equal steps on all ranks can ignore it."""

    def __init__(self, model: ddp.Model, device: devices.Device, gate: Gate, rounds: Rounds,
                 recorder: Optional[Recorder]) -> None:
        self._model, self._device, self._gate, self._rounds = model, device, gate, rounds
        self._recorder = recorder
        self._warmup_left = ddp.WARMUP_STEPS
        self._slots: list[_Slot] = []
        self._futures: list[Future[torch.Tensor]] = []
        self._held: list[torch.Tensor] = []  # buckets that are ready but not yet contributed
        self._call: Optional[Call] = None
        self._is_resting = self._is_closed = False
        self._watch = checks.CollectiveWatch(
            model, "Waiting for it removes the gain of the rule, and gradients are still late. "
            "Run it only `if partial.waited_for_all:`, where partial is the result of attach().")
        ddp.register_hook(model, self._on_bucket)
        sys.setswitchinterval(min(sys.getswitchinterval(), _SWITCH_INTERVAL_S))
        self._close_once = ddp.at_exit(self._release)

    @property
    def waited_for_all(self) -> bool:
        """Whether the rule made the last step wait for all ranks; all agree on these steps.

        A collective of your own, for logging or a checkpoint, costs no waiting after such a step.
        """
        return self._call is None or self._gate.waits_for_all(self._call.round)

    @property
    def max_queued(self) -> int:
        """The largest number of sums that this rank has held for steps it had not reached."""
        return self._rounds.max_queued

    def rest(self) -> Iterator[None]:
        """Apply the other ranks' remaining steps and all late gradients. Call this on all ranks:

            for _ in partial.rest():
                optimizer.step()

        Each iteration sets the parameters' `grad`. The body must do everything that the training
        loop does after backward(). Afterwards all ranks have equal weights and can train on.
        """
        self._check_usable()
        if self._warmup_left:
            ddp.join_bucket_rebuild(self._model)
            self._check_even_warmup(is_resting=True)
            return iter(())
        if cause := checks.find_own_collective(self._model):  # attach() allows these under sync.
            warnings.warn(f"rest() will hang if the inputs are uneven: {cause}", stacklevel=2)
        self._is_resting = True
        return self._apply_remaining_sums()

    def close(self) -> None:
        """Stop the threads and complete the recording. This also happens at exit."""
        self._close_once()

    def _release(self) -> None:
        self._is_closed = True
        self._rounds.close()
        if self._recorder:
            self._recorder.close()

    def _apply_remaining_sums(self) -> Iterator[None]:
        start = self._device.mark()
        for buckets in self._rounds.rest():
            for parameter, bucket, offset, stride in self._slots:
                parameter.grad = buckets[bucket].as_strided(parameter.shape, stride, offset)
            yield
            for slot in self._slots:
                slot.parameter.grad = None
        self._is_resting, self._call = False, None
        if self._recorder:
            self._recorder.count_as_waiting(start)

    def _check_usable(self) -> None:
        if self._is_closed:
            raise RuntimeError("the partial allreduce is closed; wrap the module in a new DDP")
        if self._is_resting:
            raise RuntimeError("rest() was not iterated to its end; write "
                               "`for _ in partial.rest(): optimizer.step()`")
        if ddp.uses_join(self._model):
            raise RuntimeError("Join does not work with a partial allreduce; for uneven inputs "
                               "end with `for _ in partial.rest(): optimizer.step()`")

    def _check_even_warmup(self, is_resting: bool) -> None:
        if self._rounds.count_ranks(is_resting) not in (0, self._gate.ranks):
            raise RuntimeError(f"every rank must make the first {ddp.WARMUP_STEPS} steps, in which "
                               "DDP arranges its buckets, but only some ranks have called rest()")

    def _on_bucket(self, bucket: ddp.Bucket) -> Future[torch.Tensor]:
        try:
            self._check_usable()
            reduce = self._warm_up if self._warmup_left else self._reduce
            if not self._recorder:
                return reduce(bucket)
            future = self._recorder.time_bucket(bucket, reduce)
            if bucket.is_last():
                self._recorder.end_step(self._call)
            return future
        except BaseException:
            self.close()  # The other ranks must learn of the failure even if the loop catches it.
            raise

    def _warm_up(self, bucket: ddp.Bucket) -> Future[torch.Tensor]:
        """Run a plain allreduce and learn the layout of the buckets."""
        if bucket.index() == 0:
            self._check_even_warmup(is_resting=False)
            self._slots, self._rounds.layout = [], []
        self._rounds.layout.append((bucket.buffer().numel(), bucket.buffer().dtype))
        offset = 0
        for parameter in bucket.parameters():
            if parameter.grad is not None:  # An unused parameter gets no gradient in rest() either.
                stride = tuple(parameter.grad.stride())
                self._slots.append(_Slot(parameter, bucket.index(), offset, stride))
            offset += parameter.numel()
        self._warmup_left -= bucket.is_last()
        return ddp.allreduce(self._model, bucket)

    def _reduce(self, bucket: ddp.Bucket) -> Future[torch.Tensor]:
        buffer, index = bucket.buffer().detach(), bucket.index()
        if (index != len(self._futures)
                or self._rounds.layout[index] != (buffer.numel(), buffer.dtype)):
            raise RuntimeError("DDP has changed its buckets, or a backward pass was interrupted")
        self._held.append(buffer)
        if bucket.is_last() or not self._gate.holds_buckets:
            if len(self._held) == index + 1:
                self._call = self._rounds.begin_step()
            for held in self._held:
                self._rounds.add_bucket(held)
            self._held = []
        future = self._device.future()
        self._futures.append(future)
        if bucket.is_last():
            if self._gate.max_lag > 0:
                self._watch.check_step()
            # DDP would wait next anyway. Waiting here lets errors and Ctrl-C reach backward().
            for waiting, result in zip(self._futures, self._rounds.finish_step()):
                waiting.set_result(result)
            self._futures = []
        return future
