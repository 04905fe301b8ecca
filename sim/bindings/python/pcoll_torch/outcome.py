"""From final losses to the extra steps that a rule needs and its net gain in time."""
import enum
import math
import statistics
from dataclasses import dataclass, field
from typing import Callable, NamedTuple, Optional

Curve = dict[int, float]  # the final loss of a complete sync run, by its number of steps


class Match(enum.Enum):
    """How a rule's final loss relates to the losses of the sync runs."""

    FOUND = "found"
    WORSE = "worse than the shortest sync run"
    BETTER = "better than the longest sync run"
    DIVERGED = "the training diverged"
    PLATEAU = "the loss of sync stops falling; use fewer steps, or a decaying learning rate"
    NO_BASELINE = "sync diverged; lower the learning rate"


class Trial(NamedTuple):
    """One seed of a rule, with the length of the sync run that ends at the same loss.

    `sync_steps` is a bound for WORSE, BETTER and DIVERGED, and NaN if no length can be given.
    """

    loss: float
    match: Match
    sync_steps: float


class Range(NamedTuple):
    """The mean and the extremes over the seeds, as fractions: 0.1 is 10 %."""

    mean: float
    min: float
    max: float


def match_loss(loss: float, curve: Curve, run_sync: Callable[[int], float]) -> Trial:
    """Find the length of the sync run that ends at `loss`, with one more run to refine it."""
    points = sorted(curve.items())
    if not all(math.isfinite(value) for value in curve.values()):
        return Trial(loss, Match.NO_BASELINE, math.nan)
    if not math.isfinite(loss):
        return Trial(loss, Match.DIVERGED, points[0][0])
    pairs = list(zip(points, points[1:]))
    # Where a longer run is no better than a shorter one, a loss does not identify a length.
    rises = [longer[1] for shorter, longer in pairs if longer[1] >= shorter[1]]
    if any(rise >= min(loss, points[0][1]) for rise in rises):
        return Trial(loss, Match.PLATEAU, math.nan)
    if loss > points[0][1]:
        return Trial(loss, Match.WORSE, points[0][0])
    if loss < points[-1][1]:
        return Trial(loss, Match.BETTER, points[-1][0])

    shorter, longer = next(pair for pair in pairs if pair[1][1] <= loss)
    guess = round(_interpolate(loss, shorter, longer))
    middle = (guess, curve[guess] if guess in curve else run_sync(guess))
    if longer[1] < middle[1] < shorter[1]:
        shorter, longer = (shorter, middle) if middle[1] <= loss else (middle, longer)
    return Trial(loss, Match.FOUND, _interpolate(loss, shorter, longer))


def _interpolate(loss: float, shorter: tuple[int, float], longer: tuple[int, float]) -> float:
    """Assume a power law between two runs, or a logarithmic law if a loss is not positive."""
    if longer[1] > 0:
        share = math.log(shorter[1] / loss) / math.log(shorter[1] / longer[1])
    else:
        share = (shorter[1] - loss) / (shorter[1] - longer[1])
    return shorter[0] * math.pow(longer[0] / shorter[0], share)


@dataclass
class Outcome:
    """What replay() has found for one rule."""

    rule: str
    speedup: float  # steps per hour relative to sync, as `pcollsim compare` predicts
    steps: int  # the length of the rule's runs
    trials: list[Trial] = field(default_factory=list)  # one per seed; empty if not replayed

    @property
    def extra_steps(self) -> Optional[Range]:
        """How many more steps than sync the rule needs for the same loss; None if unknown."""
        return self._range(lambda sync_steps: self.steps / sync_steps - 1)

    @property
    def net_gain(self) -> Optional[Range]:
        """The time of sync to the same loss divided by the rule's, minus 1; None if unknown."""
        return self._range(lambda sync_steps: self.speedup * sync_steps / self.steps - 1)

    @property
    def gain_bound(self) -> str:
        """Is "at most" or "at least" if the mean net gain is only a bound, and otherwise empty."""
        if self._has(Match.WORSE, Match.DIVERGED):
            return "at most"
        return "at least" if self._has(Match.BETTER) else ""

    @property
    def verdict(self) -> str:
        if not self.trials:
            return "not replayed: replay does not support this rule"
        for match in (Match.NO_BASELINE, Match.PLATEAU):
            if self._has(match):
                return f"cannot tell: {match.value}"
        if self._has(Match.DIVERGED):
            return Match.DIVERGED.value
        gain = self.net_gain
        if gain is None or gain.min <= 0 <= gain.max:
            return "cannot tell: the range includes no gain"
        seeds = "every seed" if len(self.trials) > 1 else "the only seed"
        return f"faster with {seeds}" if gain.min > 0 else f"slower with {seeds}"

    def _has(self, *matches: Match) -> bool:
        return any(trial.match in matches for trial in self.trials)

    def _range(self, figure: Callable[[float], float]) -> Optional[Range]:
        has_both_bounds = self._has(Match.BETTER) and self._has(Match.WORSE, Match.DIVERGED)
        if not self.trials or has_both_bounds or self._has(Match.PLATEAU, Match.NO_BASELINE):
            return None
        values = [figure(trial.sync_steps) for trial in self.trials]
        return Range(statistics.fmean(values), min(values), max(values))
