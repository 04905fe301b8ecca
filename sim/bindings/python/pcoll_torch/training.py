"""Trains a model in one process with the updates that the ranks of a job would make.

With in-order results all ranks pass through the same weights, so one model is enough. A gradient
is computed when the model has the weights that its rank saw, and then waits in the sum of the
round that takes it. Memory does not grow with the number of ranks, except for local SGD.
"""
import collections
import contextlib
import hashlib
from dataclasses import dataclass
from typing import Any, Callable, Iterator, Optional, Sequence

import torch

from .schedules import Gradient, Schedule

# make(steps) returns (model, optimizer) or (model, optimizer, scheduler).
Make = Callable[[int], Sequence[Any]]
# loss(model, rank, step) returns the mean loss of that rank's batch.
Loss = Callable[[Any, Any, int], torch.Tensor]
# Gradients by the index of their parameter; unused parameters are absent.
_Sum = dict[int, torch.Tensor]


def train(schedule: Schedule, make: Make, loss: Loss, *, steps: Optional[int] = None, seed: int = 0,
          clip: Optional[float] = None, batched: bool = False) -> torch.nn.Module:
    """Train a model under one schedule and return it. The arguments are those of replay().

    The schedule runs once, as recorded, unless `steps` is given; it is then repeated or cut.
    """
    with preserved_random_state():
        return Trainer(make, loss, seed, clip, batched).follow(schedule, steps)


@contextlib.contextmanager
def preserved_random_state() -> Iterator[None]:
    cuda: Any = torch.cuda
    with torch.random.fork_rng([cuda.current_device()] if cuda.is_initialized() else []):
        yield


def _seed_batch(*key: int) -> None:
    """Give a batch the same random numbers under every rule. torch.manual_seed() is too slow."""
    seed = int.from_bytes(hashlib.blake2b(repr(key).encode(), digest_size=7).digest(), "little")
    cuda: Any = torch.cuda
    torch.default_generator.manual_seed(seed)
    if cuda.is_initialized():
        cuda.manual_seed(seed)


class _Replica:
    """A model with its optimizer and learning-rate scheduler."""

    def __init__(self, made: Sequence[Any], clip: Optional[float]) -> None:
        if not (isinstance(made, (tuple, list)) and len(made) in (2, 3)
                and isinstance(made[0], torch.nn.Module)):
            raise TypeError("make(steps) must return (model, optimizer) or "
                            "(model, optimizer, scheduler)")
        self.model: torch.nn.Module = made[0]
        self.parameters = [each for each in self.model.parameters() if each.requires_grad]
        self._steppers = [each for each in made[1:] if each is not None]
        self._clip = clip

    def add_gradient(self, loss: torch.Tensor, weight: float, total: _Sum) -> None:
        if not isinstance(loss, torch.Tensor) or loss.numel() != 1 or not loss.requires_grad:
            raise TypeError("loss(model, rank, step) must return a scalar tensor that was "
                            "computed from the model")
        for index, parameter in enumerate(self.parameters):
            parameter.grad = total.get(index)
        torch.autograd.backward(loss * weight)
        total.update((index, parameter.grad) for index, parameter in enumerate(self.parameters)
                     if parameter.grad is not None)
        if not total:
            raise ValueError("loss(model, rank, step) must use the model that it is given")

    def update(self, total: _Sum) -> None:
        for index, parameter in enumerate(self.parameters):
            parameter.grad = total.get(index)
        if self._clip is not None:
            torch.nn.utils.clip_grad.clip_grad_norm_(self.parameters, self._clip)
        for stepper in self._steppers:
            stepper.step()


@dataclass
class Trainer:
    """Makes training runs that share their initial weights and batches."""

    make: Make
    loss: Loss
    seed: int
    clip: Optional[float]
    batched: bool
    on_step: Optional[Callable[[], object]] = None

    def __post_init__(self) -> None:
        if self.clip is not None and not self.clip > 0:
            raise ValueError(f"clip {self.clip!r}: expected a positive norm, or None")
        self._previous: Optional[_Replica] = None

    def follow(self, schedule: Schedule, steps: Optional[int]) -> torch.nn.Module:
        """Make one update per round of the schedule."""
        rounds = schedule.count_rounds() if steps is None else steps
        replica = self._create(rounds)
        sums: dict[int, _Sum] = collections.defaultdict(dict)
        for number in self._count(rounds):
            if steps is not None:
                due = schedule.repeated(number)
            else:
                due = schedule.computed[number] if number < len(schedule.computed) else []
            for (step, taken), ranks in _group(due, rounds).items():
                self._add_batches(replica, ranks, step, 1 / schedule.ranks, sums[taken])
            if number in sums:  # Like attach(), make no update for an empty closing round.
                replica.update(sums.pop(number))
        return replica.model

    def local_sgd(self, ranks: int, period: int, steps: int) -> torch.nn.Module:
        """Train a model per rank, and average the weights periodically and at the end."""
        replicas = [self._create(steps) for _ in range(ranks)]
        for step in self._count(steps):
            for rank, replica in enumerate(replicas):
                total: _Sum = {}
                self._add_batches(replica, [rank], step, 1, total)
                replica.update(total)
            if (step + 1) % period == 0 or step + 1 == steps:
                _average_weights(replicas)
        return replicas[0].model

    def _count(self, steps: int) -> Iterator[int]:
        for step in range(steps):
            yield step
            if self.on_step:
                self.on_step()

    def _create(self, steps: int) -> _Replica:
        torch.manual_seed(self.seed)
        replica = _Replica(self.make(steps), self.clip)
        if self._previous and set(self._previous.parameters) & set(replica.parameters):
            raise ValueError("make(steps) must create a new model in each call; otherwise one run "
                             "would continue from the weights of another")
        self._previous = replica
        return replica

    def _add_batches(self, replica: _Replica, ranks: list[int], step: int, weight: float,
                     total: _Sum) -> None:
        if self.batched:
            _seed_batch(self.seed, step)
            replica.add_gradient(self.loss(replica.model, ranks, step), weight * len(ranks), total)
            return
        for rank in ranks:
            _seed_batch(self.seed, step, rank)
            replica.add_gradient(self.loss(replica.model, rank, step), weight, total)


def _group(gradients: list[Gradient], rounds: int) -> dict[tuple[int, int], list[int]]:
    """Group the ranks by step and round, without the gradients that the run does not apply."""
    groups = collections.defaultdict(list)
    for rank, step, taken in gradients:
        if 0 <= taken < rounds:
            groups[step, taken].append(rank)
    return groups


def _average_weights(replicas: list[_Replica]) -> None:
    for copies in zip(*(replica.parameters for replica in replicas)):
        mean = torch.stack([copy.detach() for copy in copies]).mean(0)
        for copy in copies:
            copy.detach().copy_(mean)
