"""Models with buffers or complex parameters train and evaluate as under plain DDP."""
import pytest
import torch
import torch.distributed as dist

import pcoll_torch
from ranks import (WARMUP, Events, assert_equal_on_all_ranks, batch_loss, caught_by, main, network,
                   train, weights, wrap)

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


def check_no_step_waits_for_the_statistics():
    for is_frozen in False, True:
        model, events = wrap(network(norm=torch.nn.BatchNorm1d)), Events()
        model.module[1].train(not is_frozen)
        partial = pcoll_torch.attach(model, "solo")
        train(model, WARMUP)
        if dist.get_rank() > 0:
            events.wait("ahead")
        train(model, 4)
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
