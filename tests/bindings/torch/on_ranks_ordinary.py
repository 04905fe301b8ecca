"""Ordinary loops that follow the advice of attach() and compare, on every rank of a real job."""
import random
import re
import textwrap

import pytest
import torch
import torch.distributed as dist

import pcoll_torch
from launch import SOURCE
from ranks import (Clock, assert_equal_on_all_ranks, batch_loss, caught_by, main, network, train,
                   weights, wrap)

LOCKSTEP = "quorum 1 grace=1000s"  # The rule allows late gradients, but none is late.


def train_epochs(model, batches, accumulated):
    optimizer = torch.optim.SGD(model.parameters(), lr=0.01)
    for _ in range(7):
        optimizer.zero_grad()
        for index in range(batches):
            batch_loss(model, dist.get_rank(), index).backward()
            if (index + 1) % accumulated == 0:
                optimizer.step()
                optimizer.zero_grad()


def check_dropping_the_rest_of_an_epoch_gives_one_warning():
    for batches, accumulated in (21, 2), (5, 2), (11, 4):
        model = wrap(network())
        partial = pcoll_torch.attach(model, "quorum 2")
        caught = caught_by(train_epochs, model, batches, accumulated)
        partial.close()
        assert len(caught) == (dist.get_rank() == 0), caught
        assert all("without an update 4 times" in each for each in caught)
        assert_equal_on_all_ranks(weights(model))


def train_gan(critic, critic_steps, has_two_passes):
    generator = torch.nn.Linear(2, 8)
    of_critic, of_generator = (torch.optim.SGD(each.parameters(), lr=0.001)
                               for each in (critic, generator))
    for step in range(9):
        for _ in range(critic_steps):
            of_critic.zero_grad()
            if has_two_passes:
                (-critic(torch.randn(4, 8))).mean().backward()
            critic(generator(torch.randn(4, 2)).detach()).mean().backward()
            of_critic.step()
        of_generator.zero_grad()
        overflows = step == 1  # as under GradScaler
        (critic(generator(torch.randn(4, 2))).mean() * (torch.inf if overflows else -1)).backward()
        if not overflows:
            of_generator.step()


def check_gans_are_refused():
    for shape in (1, True), (5, True), (11, False):
        critic = wrap(network())
        partial = pcoll_torch.attach(critic, LOCKSTEP)
        with pytest.raises(RuntimeError, match="as a GAN does"):
            train_gan(critic, *shape)
        partial.close()


def train_to_a_plateau(before_evaluation="", before_decision=""):
    """Return whether the replicas are equal. Rank 1's buffers make its metric stop improving."""
    model = wrap(network(norm=torch.nn.BatchNorm1d), broadcast_buffers=False)
    partial = pcoll_torch.attach(model, LOCKSTEP)
    optimizer = torch.optim.SGD(model.parameters(), lr=0.01)
    scheduler = torch.optim.lr_scheduler.ReduceLROnPlateau(optimizer, patience=0)
    for epoch in range(3):
        train(model.train(), 3, update=optimizer.step)
        model.module[1].running_var.fill_(1e3 ** (1 - epoch if dist.get_rank() == 1 else epoch))
        names = {"torch": torch, "model": model.eval()}
        exec(before_evaluation, names)
        with torch.no_grad():
            names["metric"] = model.module(torch.eye(8)).std()
        exec(before_decision, names)
        scheduler.step(names["metric"])
    partial.close()
    everyone = [weights(model) for _ in range(dist.get_world_size())]
    dist.all_gather(everyone, weights(model))
    return all(torch.equal(each, everyone[0]) for each in everyone)


def check_the_advice_on_buffers_keeps_the_replicas_equal():
    module = network()
    module.register_buffer("mask", torch.ones(1))
    with pytest.raises(ValueError, match="broadcast_buffers=False.*diverge") as refusal:
        pcoll_torch.attach(wrap(module), "solo")
    share, reduce = map(textwrap.dedent, re.findall(r"(?:\n    .*)+", str(refusal.value)))
    manual = (SOURCE / "docs/training/pytorch.md").read_text()
    assert share in manual and reduce in manual
    assert not train_to_a_plateau()
    assert train_to_a_plateau(before_evaluation=share)
    assert train_to_a_plateau(before_decision=reduce)


def log_if(condition, rule):
    """Return the steps that logged, and rank 0's warnings."""
    def log(step):
        if eval(condition, {"step": step, "partial": partial}):
            dist.all_reduce(torch.zeros(1))
            steps.append(step)

    model, steps = wrap(network()), []
    partial = pcoll_torch.attach(model, rule)
    caught = [caught_by(train, model, 26, after=log)]
    partial.close()
    dist.broadcast_object_list(caught)
    return steps, caught[0]


def check_the_advice_on_logging_ends_the_warning():
    rule = "quorum 2 sync_period=5"
    _, (warning,) = log_if("step % 5 == 0", rule)
    by_count, by_property = re.findall("`if (.*?):`", warning)
    assert log_if(by_count, rule) == ([4, 9, 14, 19, 24], [])
    assert log_if(by_property, rule) == ([0, 1, 2, 4, 9, 14, 19, 24], [])
    assert "With sync_period=32," in log_if("True", "solo")[1][0]
    assert "Add a setting such as sync_period=32" in log_if("True", "solo max_staleness=2")[1][0]


def check_a_model_with_buffers_is_recorded():
    """test_loop.py gives these recordings to compare."""
    for name in "times", "again", "statistics", "real":
        module = network(norm=torch.nn.BatchNorm1d)
        if name in ("times", "again"):
            module.register_buffer("mask", torch.ones(1))
        model = wrap(module, broadcast_buffers=name != "again")
        draws = random.Random(dist.get_rank())
        with pytest.MonkeyPatch.context() as patch:
            clock = Clock(patch)
            handle = (pcoll_torch.attach(model, "quorum 2", record=name) if name == "real"
                      else pcoll_torch.record(model, name))
            train(model, 60, before=lambda step: clock.advance(1 + 4 * (draws.random() < 0.2)))
            handle.close()


if __name__ == "__main__":
    main(globals())
