"""Models with buffers or complex parameters train and evaluate as under plain DDP."""
import contextlib
import itertools
import random
import warnings
from typing import NamedTuple

import pytest
import torch
import torch.distributed as dist

import pcoll_torch
from ranks import (WARMUP, Events, assert_equal_on_all_ranks, batch_loss, caught_by, main, network,
                   read_manifest, train, weights, wrap)

LOCKSTEP = "quorum 1 grace=1000s"  # The rule allows late gradients, but none is late.


class Centre(torch.nn.Module):
    """Training itself reads this buffer."""

    def __init__(self, width):
        super().__init__()
        self.register_buffer("centre", torch.zeros(width))

    def forward(self, x):
        self.centre.lerp_(x.detach().mean(0), 0.5)
        return x - self.centre


class Renorm(torch.nn.BatchNorm1d):
    def forward(self, x):
        return super().forward(x) + self.running_mean.clone()


class Phase(torch.nn.Module):
    def __init__(self, width):
        super().__init__()
        self.factor = torch.nn.Parameter(torch.full([width], 1 + 1j))

    def forward(self, x):
        return (x * self.factor.square()).imag + (x * self.factor).real


def evaluate(model):
    with torch.no_grad():
        return model.eval()(torch.eye(8))


def outputs_of_phases(rule):
    """Train, evaluate, train for one step, and go on with frozen statistics."""
    model = wrap(network(norm=torch.nn.BatchNorm1d))
    partial = rule and pcoll_torch.attach(model, rule)
    train(model, 6)
    outputs = [evaluate(model)]
    train(model.train(), 1)
    outputs.append(evaluate(model))
    train(model.train(), 1)
    model.module[1].eval()
    train(model, 3)
    outputs.append(evaluate(model))
    if partial:
        partial.close()
    return torch.cat(outputs)


def check_norm_layers_give_the_outputs_of_plain_ddp():
    outputs = outputs_of_phases(LOCKSTEP)
    assert_equal_on_all_ranks(outputs)
    assert torch.allclose(outputs, outputs_of_phases(None), atol=1e-5)


class Norms(torch.nn.Module):
    """Each layer tracks the input itself, so its mean does not depend on the weights."""

    def __init__(self):
        super().__init__()
        self.layers = torch.nn.ModuleList([
            torch.nn.BatchNorm1d(1), torch.nn.InstanceNorm1d(1, track_running_stats=True)])
        self.means = None  # as the last pass found them

    def forward(self, x):
        self.means = torch.cat([layer.running_mean for layer in self.layers])
        return sum(layer(x) for layer in self.layers).square().mean()


class Pass(NamedTuple):
    training: tuple[bool, bool, bool]  # the modes of the module and of its two layers
    context: str  # "sync", "no_sync" or "no_grad"
    route: str  # "model", "module" or "module on rank 0"


def draw_passes(seed, routes):
    """Modes tend to last, so that layers stay frozen for several passes."""
    draws, passes, training = random.Random(seed), [], (True, True, True)
    for _ in range(400):
        if draws.random() < 0.5:
            mixed = tuple(draws.random() < 0.5 for _ in training)
            training = draws.choice([(True, True, True), (False, False, False), mixed])
        passes.append(Pass(training, draws.choice(["sync", "sync", "no_sync", "no_grad"]),
                           draws.choice(routes)))
    return passes


def run_passes(passes, rule):
    """Return the means by rank, pass and layer, and the broadcasts by rank and pass."""
    model, rank = wrap(Norms()), dist.get_rank()
    partial = rule and pcoll_torch.attach(model, rule)
    means, broadcasts = torch.zeros(len(passes), 2), torch.zeros(len(passes))
    broadcast = model._distributed_broadcast_coalesced
    contexts = {"sync": contextlib.nullcontext, "no_sync": model.no_sync, "no_grad": torch.no_grad}

    def count(*arguments):
        broadcasts[index] += 1
        broadcast(*arguments)

    model._distributed_broadcast_coalesced = count
    for index, (training, context, route) in enumerate(passes):
        if route == "module on rank 0" and rank > 0:
            continue
        for module, mode in zip([model.module, *model.module.layers], training):
            module.train(mode)
        with contexts[context](), warnings.catch_warnings():
            warnings.simplefilter("ignore")  # These loops wait often.
            points = torch.arange(4.).view(2, 1, 2) + index % 7 + rank
            loss = (model if route == "model" else model.module)(points)
            if route == "model" and context != "no_grad":
                loss.backward()
        means[index] = model.module.means
    if partial:
        partial.close()
    everyone = [None] * dist.get_world_size()
    dist.all_gather_object(everyone, (means, broadcasts))
    return map(torch.stack, zip(*everyone))


def compare_passes(passes):
    """Return rank 1's distance from rank 0, with a rule and without, by pass and layer."""
    means, broadcasts = run_passes(passes, LOCKSTEP)
    plain_means, plain_broadcasts = run_passes(passes, None)
    assert torch.equal(means[0], plain_means[0])
    assert torch.equal(broadcasts[0], broadcasts[1])
    assert (broadcasts.cumsum(1) <= plain_broadcasts.cumsum(1)).all()
    return (means[1] - means[0]).abs(), (plain_means[1] - plain_means[0]).abs()


def check_any_sequence_of_passes_reads_the_statistics_of_plain_ddp():
    """Where DDP's own ranks differ, those under a rule may be closer to rank 0."""
    passes = draw_passes(1, ["model"] * 4 + ["module", "module on rank 0"])
    passes = [each for each in passes if each.route == "model" or not any(each.training)]
    reads = torch.tensor([[each.route == "model" and not mode for mode in each.training[1:]]
                          for each in passes])
    distance, plain = (each[reads] for each in compare_passes(passes))
    assert (plain == 0).sum() > 100 and (plain > 0).sum() > 10
    assert not distance[plain == 0].any()
    assert (distance <= plain + 1e-4).all()


def check_evaluations_see_what_the_inner_module_has_learned():
    passes = draw_passes(2, ["model", "model", "module", "module on rank 0"])
    frozen, training = (False, False, False), (True, True, True)
    for route in "module", "module on rank 0":
        for context in "sync", "no_sync":
            passes += [Pass(frozen, "sync", "model")] * 2 + [
                Pass(training, "no_grad", route), Pass(frozen, context, "model"),
                Pass(frozen, "no_grad", "model")]
    evaluations = torch.tensor([each == Pass(frozen, "no_grad", "model") for each in passes])
    distance, plain = (each[evaluations] for each in compare_passes(passes))
    assert (plain == 0).sum() > 10
    assert not distance[plain == 0].any()


def accumulate(model, steps):
    for step in range(steps):
        with model.no_sync():
            batch_loss(model, dist.get_rank(), steps + step).backward()
        batch_loss(model, dist.get_rank(), step).backward()


def check_ranks_evaluate_alike_after_an_incomplete_accumulation():
    for closes_first in False, True:
        model = wrap(network(norm=torch.nn.BatchNorm1d))
        partial = pcoll_torch.attach(model, LOCKSTEP)
        accumulate(model, 5)
        with model.no_sync():
            batch_loss(model, dist.get_rank(), 0).backward()
        if closes_first:
            partial.close()
        assert_equal_on_all_ranks(evaluate(model))
        partial.close()


def check_a_broadcast_between_two_passes_keeps_their_graph():
    """A recording lists that broadcast too, although plain DDP makes it earlier."""
    for name in "attached", "recorded":
        model = wrap(network(norm=torch.nn.BatchNorm1d))
        handle = (pcoll_torch.record(model, name) if name == "recorded"
                  else pcoll_torch.attach(model, LOCKSTEP, record=name))
        for step in range(WARMUP + 2):
            with model.no_sync():
                loss = batch_loss(model.train(), dist.get_rank(), step)
            (loss + batch_loss(model.eval(), dist.get_rank(), step)).backward()
        handle.close()
        dist.barrier()
        assert list(read_manifest(name)["collectives"]) == ["DDP's broadcast_buffers"]


def accumulate_with_targets(model, steps):
    """The model also computes its own targets, in training mode and without gradients."""
    for _ in range(steps):
        with torch.no_grad():
            model(torch.eye(8))
        accumulate(model, 1)


def check_no_step_waits_for_the_statistics():
    loops = train, accumulate, accumulate_with_targets
    for is_frozen, loop in itertools.product([False, True], loops):
        model, events = wrap(network(norm=torch.nn.BatchNorm1d)), Events()
        model.module[1].train(not is_frozen)
        partial = pcoll_torch.attach(model, "solo")
        loop(model, WARMUP)
        if dist.get_rank() > 0:
            events.wait("ahead")
        assert caught_by(loop, model, 4) == []
        events.set("ahead")
        optimizer = torch.optim.SGD(model.parameters(), lr=0.01)
        assert caught_by(lambda: [optimizer.step() for _ in partial.rest()]) == []
        assert_equal_on_all_ranks(evaluate(model))
        partial.close()


def check_buffers_that_training_may_read_are_refused():
    for norm in Centre, Renorm:
        with pytest.raises(ValueError, match="broadcast_buffers=False"):
            pcoll_torch.attach(wrap(network(norm=norm)), "solo")


def check_nccl_keeps_the_refusal():
    model = wrap(network(norm=torch.nn.BatchNorm1d))
    model.device = torch.device("cuda")  # The refusal precedes any use of it.
    with pytest.raises(ValueError, match="broadcast_buffers=False"):
        pcoll_torch.attach(model, "solo", backend="nccl")


def train_with_a_rest(steps, rule):
    model = wrap(network(norm=Phase))
    optimizer = torch.optim.SGD(model.parameters(), lr=0.01)
    partial = rule and pcoll_torch.attach(model, rule)
    for step in range(6):
        if step < steps or not rule:
            optimizer.zero_grad()
            (batch_loss(model, dist.get_rank(), step) * (step < steps)).backward()
            optimizer.step()
    if partial:
        for _ in partial.rest():
            optimizer.step()
        partial.close()
    return torch.view_as_real(weights(model).detach())


def check_a_resting_rank_applies_complex_gradients():
    if torch.__version__ < "2.4":  # Its DDP does not take them.
        return
    steps = 6 if dist.get_rank() == 0 else 4
    result = train_with_a_rest(steps, LOCKSTEP)
    assert_equal_on_all_ranks(result)
    assert torch.allclose(result, train_with_a_rest(steps, None), atol=1e-5)


if __name__ == "__main__":
    main(globals())
