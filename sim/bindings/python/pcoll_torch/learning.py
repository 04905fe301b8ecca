"""replay(): does a rule still save time once its effect on learning is counted?

Each rule trains for the time in which sync makes `steps` steps. Its final loss is then looked up
among complete sync runs of several lengths. One long run would not do, because a learning-rate
schedule has to be stretched to the length of its run.
"""
import math
from pathlib import Path
from typing import Any, Callable, Optional, Sequence, SupportsFloat, Union

import torch

from . import report
from .files import PathLike
from .outcome import Curve, Outcome, match_loss
from .schedules import Rule, Schedule, read_rules
from .training import Loss, Make, Trainer, preserved_random_state

Evaluate = Callable[[Any], SupportsFloat]
_MIN_STEPS = 8


def replay(schedules: PathLike, make: Make, loss: Loss, evaluate: Evaluate, *, steps: int = 400,
           seeds: int = 3, rules: Union[str, Sequence[str], None] = None,
           clip: Optional[float] = None, batched: bool = False,
           output: Optional[PathLike] = "replay", quiet: bool = False) -> list[Outcome]:
    """Train a model in one process under each rule of `pcollsim compare --schedules`.

    One device computes the batches of all ranks, so this suits a small stand-in model.

    Args:
        schedules: the output directory of `compare`, or its subdirectory schedules/.
        make: make(steps) returns a new (model, optimizer) or (model, optimizer, scheduler) for a
            run of that length. PyTorch's random generator is seeded before the call.
        loss: loss(model, rank, step) returns the mean loss of that rank's batch. The generator is
            seeded for each batch, so random batches are the same under every rule.
        evaluate: evaluate(model) returns the loss on held-out data; lower is better.
        steps: the length of the sync run whose duration every rule is given.
        seeds: how often to repeat everything with other initial weights and batches.
        rules: the names of the rules to replay; all by default.
        clip: the maximum norm of the averaged gradient.
        batched: pass a list of ranks to `loss`, which then returns the mean over their batches.
        output: the directory for replay.csv and replay.svg, or None to write nothing.
        quiet: print neither the progress bar nor the table.
    """
    from tqdm.auto import tqdm  # type: ignore  # Only replay() needs this package.

    for name, value, minimum in (("steps", steps, _MIN_STEPS), ("seeds", seeds, 1)):
        if not isinstance(value, int) or value < minimum:
            raise ValueError(f"{name} {value!r}: expected a whole number of at least {minimum}")
    selected = _select(read_rules(schedules), rules)
    outcomes = [Outcome(rule.name, rule.speedup, max(1, round(steps * rule.speedup)))
                for rule in selected]
    runs = [(rule, outcome) for rule, outcome in zip(selected, outcomes) if rule.is_replayable]
    if not runs:
        raise ValueError(f"replay supports none of the rules {[rule.name for rule in selected]}")
    if output is not None:
        report.prepare(Path(output))

    lengths = _sync_lengths(steps, max(rule.speedup for rule, _ in runs))
    total = seeds * (sum(lengths) + 2 * sum(outcome.steps for _, outcome in runs))
    with preserved_random_state(), tqdm(total=total, unit="step", desc="replay", mininterval=1,
                                        disable=quiet) as bar:
        curves = [_replay_seed(Trainer(make, loss, seed, clip, batched, bar.update), evaluate,
                               lengths, runs, bar) for seed in range(seeds)]
    if not quiet:
        print(report.format_table(outcomes, selected[0].ranks, steps, seeds))
    if output is not None:
        paths = report.write(Path(output), outcomes, curves)
        if not quiet:
            print(f"Wrote {paths[0]} and {paths[1]}.")
    return outcomes


def _select(rules: list[Rule], names: Union[str, Sequence[str], None]) -> list[Rule]:
    if names is None:
        return rules
    known = {" ".join(rule.name.split()): rule for rule in rules}
    listed = names.split(",") if isinstance(names, str) else names
    wanted = dict.fromkeys(" ".join(name.split()) for name in listed)
    wanted.pop("sync", None)
    for name in wanted:
        if name not in known:
            raise ValueError(f"there is no schedule for rule {name!r}; expected one of "
                             f"{list(known)}, or add it to the --rules of `pcollsim compare`")
    return [known[name] for name in wanted]


def _sync_lengths(steps: int, speedup: float) -> list[int]:
    """Return lengths from a quarter of `steps` to beyond the longest run of any rule."""
    last = math.ceil(2 * math.log2(1.15 * max(speedup, 1)))
    return [round(steps * 2 ** (exponent / 2)) for exponent in (-4, *range(-2, last + 1))]


def _replay_seed(trainer: Trainer, evaluate: Evaluate, lengths: list[int],
                 runs: list[tuple[Rule, Outcome]], bar: Any) -> Curve:
    """Add one trial to each outcome, and return the final losses of sync."""
    sync = Schedule.synchronous(runs[0][0].ranks)

    def final_loss(model: torch.nn.Module) -> float:
        torch.manual_seed(trainer.seed)
        with torch.set_grad_enabled(False):
            return float(evaluate(model.eval()))

    def refine(length: int) -> float:
        bar.total += length
        return final_loss(trainer.follow(sync, length))

    curve = {length: final_loss(trainer.follow(sync, length)) for length in lengths}
    for rule, outcome in runs:
        if rule.schedule:
            model = trainer.follow(rule.schedule, outcome.steps)
        else:
            model = trainer.local_sgd(rule.ranks, rule.averaging_period, outcome.steps)
        bar.total -= outcome.steps  # This was the estimate for the refining run.
        outcome.trials.append(match_loss(final_loss(model), curve, refine))
    return curve
