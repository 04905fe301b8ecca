"""Executes the code that `pcollsim compare` printed, and checks which rule it applies."""
import json
import re
from pathlib import Path

import pytest
import torch
import torch.distributed as dist

import pcoll_torch
from ranks import WARMUP, WIDE, Events, batch_loss, main, network, read_rows, train, weights, wrap


def execute(name, model, record=None):
    """Gloo takes the place of NCCL."""
    code = json.loads(Path("lines.json").read_text())[name].replace('"nccl"', '"gloo"')
    if record:
        code = "partial = " + re.sub(r"\)(\s+#.*)$", rf", record={record!r})\1", code)
    names = {"pcoll_torch": pcoll_torch, "model": model,
             "optimizer": torch.optim.SGD(model.parameters(), lr=0.01)}
    with pytest.MonkeyPatch.context() as patch:
        if "Hierarchical" in code and torch.__version__ < "2":  # It refuses subgroups without CUDA.
            patch.setattr(torch.cuda, "is_available", lambda: True)
        exec(code, names)
    return names


def lateness_of_a_stall(name, is_inside, rounds):
    """The last rank stalls in one step until rank 0 has made `rounds` steps. Return its ages."""
    model, events, rank = wrap(network(WIDE)), Events(), dist.get_rank()
    partial = execute(name, model, record=name)["partial"]
    current = None

    def stall(*_):
        if rank == 3 and current == WARMUP:
            events.wait(f"0-{WARMUP + rounds - 1}")

    def stall_in_backward(layer, inputs, output):
        output.register_hook(stall)

    def before(step):
        nonlocal current
        current = step
        if not is_inside:
            stall()

    if is_inside:  # The first bucket is ready before the backward pass reaches the first layer.
        model.module[0].register_forward_hook(stall_in_backward)
    train(model, 12, before, after=lambda step: events.set(f"{rank}-{step}"))
    for _ in partial.rest():
        pass
    partial.close()
    return [row["taken_round"] - row["round"] for row in read_rows(name, rank)]


def check_a_plain_rule_leaves_a_straggler_behind():
    ages = lateness_of_a_stall("plain", is_inside=False, rounds=5)
    assert dist.get_rank() != 3 or ages[0] >= 5


def check_held_buckets_leave_a_stalled_backward_pass_behind():
    ages = lateness_of_a_stall("holding", is_inside=True, rounds=5)  # With overlap this would hang.
    assert dist.get_rank() != 3 or ages[0] >= 5


def check_the_bound_holds():
    ages = lateness_of_a_stall("bounded", is_inside=False, rounds=2)
    assert max(ages) <= 2 and (dist.get_rank() != 3 or ages[0] == 2)


def count_distinct_weights(name, steps):
    """Also check the first update against a model that never communicates."""
    model, counts = wrap(network()), []
    optimizer = execute(name, model)["optimizer"]

    def count(step):
        everyone = [None] * dist.get_world_size()
        dist.all_gather_object(everyone, tuple(weights(model).tolist()))
        counts.append(len(set(everyone)))

    def update():
        if not counts:
            alone = network()
            batch_loss(alone, dist.get_rank(), 0).backward()
            assert torch.equal(alone[0].weight.grad, model.module[0].weight.grad)
        optimizer.step()

    train(model, steps, after=count, update=update)
    return counts


def check_local_sgd_averages_every_eighth_step():
    assert count_distinct_weights("local", 10) == [1, 4, 4, 4, 4, 4, 4, 4, 1, 4]


def check_hierarchical_sgd_averages_groups_in_between():
    assert count_distinct_weights("hierarchical", 6) == [1, 4, 2, 4, 1, 4]


if __name__ == "__main__":
    main(globals())
