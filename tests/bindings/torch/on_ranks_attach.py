"""Checks of attach() that run on every rank of a real job."""
import os
import random
import time
import warnings

import pytest
import torch
import torch.distributed as dist

import pcoll_torch
from ranks import (WARMUP, WIDE, Events, assert_equal_on_all_ranks, batch_loss, main, network,
                   read_rows, train, wait_until, weights, wrap)

REPEATS = int(os.environ.get("PCS_TORCH_REPEATS", 1))


class Counters(torch.nn.Module):
    """The gradient has one nonzero element in each of two buckets, whose types differ."""

    def __init__(self, size):
        super().__init__()
        self.single = torch.nn.Parameter(torch.zeros(size))
        self.wide = torch.nn.Parameter(torch.zeros(size, dtype=torch.float64))

    def forward(self, index):
        return (self.single[index] + self.wide[index]) * dist.get_world_size()


def sum_counters(rule, seed):
    """Make uneven steps with three rests. Return the sums in the order of their arrival."""
    rank, ranks, limit = dist.get_rank(), dist.get_world_size(), 40
    jitter = random.Random(100 * seed + rank)
    model = wrap(Counters(limit * ranks), gradient_as_bucket_view=bool(seed % 2),
                 static_graph=seed % 3 == 1)
    partial = pcoll_torch.attach(model, rule, record="counters")
    sums, step = [], 0

    def keep():
        assert torch.equal(model.module.single.grad.double().round(),
                           model.module.wide.grad.round())
        sums.append(model.module.wide.grad.clone().view(limit, ranks))
        model.zero_grad()

    assert not list(partial.rest())
    for minimum in (WARMUP + 6, 0, 4):
        for _ in range(minimum + jitter.randrange(8)):
            time.sleep(jitter.choice([0, 0, 0.002, 0.02]))
            model(step * ranks + rank).backward()
            step += 1
            keep()
        for _ in partial.rest():
            keep()
    partial.close()
    return torch.stack(sums), step


def check_each_gradient_is_summed_once():
    rank, rules = dist.get_rank(), ["sync", "solo", "majority", "quorum 50% max_staleness=1"]
    if dist.get_world_size() > 1:
        rules += ["quorum 75% sync_period=5", "quorum 2 drawn=3 grace=3ms",
                  "solo grace=3ms grace_from=first", "solo late=drop", "solo late=replace",
                  "quorum 50% overlap=false"]
    for seed, rule in enumerate(rules * REPEATS):
        sums, steps = sum_counters(rule, seed)
        assert_equal_on_all_ranks(sums)
        expected = torch.zeros(sums.shape[1], dtype=torch.float64)
        expected[:steps] = 1
        assert len(read_rows("counters", rank)) == steps - WARMUP
        if "late=" in rule:
            for row in read_rows("counters", rank):
                expected[int(row["step"])] = row["taken_round"] >= 0
        assert torch.allclose(sums.sum(0)[:, rank], expected, rtol=0, atol=1e-12), rule


def check_sync_equals_plain_ddp():
    for options in ({}, {"gradient_as_bucket_view": True}, {"static_graph": True}):
        plain, model = wrap(network(WIDE), **options), wrap(network(WIDE), **options)
        partial = pcoll_torch.attach(model, "sync")
        train(plain, 7)
        train(model, 7)
        assert not list(partial.rest())
        partial.close()
        assert (weights(plain) - weights(network(WIDE))).abs().max() > 1e-3
        assert (weights(model) - weights(plain)).abs().max() < 1e-6, options


def hold_last_rank(step, rounds):
    """Return callbacks for train() with which the last rank's `step` is `rounds` rounds late."""
    events, rank = Events(), dist.get_rank()

    def before(current):
        if rank == dist.get_world_size() - 1 and current == step:
            events.wait(f"0-{step + rounds - 1}")

    return {"before": before, "after": lambda current: events.set(f"{rank}-{current}")}


def ages(directory):
    return [row["taken_round"] - row["round"] for row in read_rows(directory, dist.get_rank())]


def check_adam_keeps_equal_bits_and_replay_reproduces_them():
    def make(steps):
        module = network(WIDE)
        optimizer = torch.optim.Adam(module.parameters(), lr=1e-3, eps=1e-5)
        return module, optimizer, torch.optim.lr_scheduler.ExponentialLR(optimizer, 0.9)

    def update():
        torch.nn.utils.clip_grad_norm_(module.parameters(), 1)
        optimizer.step()
        scheduler.step()

    for uneven in (False, True):
        module, optimizer, scheduler = make(0)
        model = wrap(module, gradient_as_bucket_view=uneven)
        partial = pcoll_torch.attach(model, "solo", record="adam")
        train(model, 12 - uneven * dist.get_rank(), update=update, **hold_last_rank(4, 3))
        for _ in partial.rest() if uneven else ():
            update()
        partial.close()
        assert_equal_on_all_ranks(weights(model))
        dist.barrier()
        if dist.get_rank() == dist.get_world_size() - 1:
            assert partial.max_queued >= 3
            schedule = pcoll_torch.read_schedule("adam")
            replayed = pcoll_torch.train(schedule, make, batch_loss, clip=1)
            error = (weights(replayed) - weights(model)).abs().max()
            print(f"replay differs from the real run by {error:.2g}", flush=True)
            assert error < 1e-5
            sync = pcoll_torch.train(schedule.synchronous(schedule.ranks, 12), make, batch_loss,
                                     clip=1)
            assert (weights(sync) - weights(model)).abs().max() > 1e-3


def check_staleness_and_queue_are_bounded():
    is_last = dist.get_rank() == dist.get_world_size() - 1
    for rule in ("solo max_staleness=2", "solo sync_period=3"):
        model = wrap(network())
        partial = pcoll_torch.attach(model, rule, record="bounded")
        train(model, 12 if is_last else 24, update=lambda: time.sleep(0.03 * is_last),
              **hold_last_rank(WARMUP, 2))
        for _ in partial.rest():
            time.sleep(0.03 * is_last)
        partial.close()
        assert max(ages("bounded")) <= 2 and partial.max_queued <= 2
        if is_last:
            assert max(ages("bounded")) == 2 and partial.max_queued == 2


def check_grace_waits_and_expires():
    model = wrap(network())
    partial = pcoll_torch.attach(model, "solo grace=1000s", record="grace")
    train(model, 6, before=lambda step: time.sleep(0.02 * dist.get_rank()))
    partial.close()
    assert ages("grace") == [0, 0, 0]

    model = wrap(network())
    partial = pcoll_torch.attach(model, "solo grace=5ms")
    train(model, 6, **hold_last_rank(4, 1))  # This would hang if the grace time did not end.
    partial.close()


def check_buckets_overlap_with_the_backward_pass():
    model = wrap(network(WIDE), gradient_as_bucket_view=True)
    partial = pcoll_torch.attach(model, "quorum 2 grace=1000s")
    train(model, WARMUP)
    mean = (dist.get_world_size() + 1) / 2

    def stall_backward(layer, inputs, output):
        bias = model.module[-1].bias
        output.register_hook(lambda _: wait_until(lambda: abs(bias.grad.item() - mean) < 1e-6))

    # The backward pass reaches the first layer only after the last layer has been averaged.
    model.module[0].register_forward_hook(stall_backward)
    model.zero_grad()
    (model(torch.ones(8)).sum() * (dist.get_rank() + 1)).backward()
    partial.close()


class Irregular(torch.nn.Module):
    """Has a channels-last parameter, a frozen one and an unused one."""

    def __init__(self):
        super().__init__()
        self.convolution = torch.nn.Conv2d(2, 3, 2).to(memory_format=torch.channels_last)
        self.convolution.bias.requires_grad = False
        self.unused = torch.nn.Parameter(torch.ones(3))

    def forward(self, points):
        return self.convolution(points.view(-1, 2, 2, 2)).flatten(1)


def check_rest_handles_irregular_parameters():
    model = wrap(Irregular(), static_graph=True)
    optimizer = torch.optim.AdamW(model.parameters(), lr=0.1)
    partial = pcoll_torch.attach(model, "majority")
    train(model, 4 + 2 * dist.get_rank(), update=optimizer.step)
    for _ in partial.rest():
        optimizer.step()
    partial.close()
    assert_equal_on_all_ranks(weights(model))


def check_accumulation_and_mixed_precision():
    """PyTorch 1.13 has neither a GradScaler for the CPU nor bfloat16 in gloo."""
    is_recent = hasattr(torch.amp, "GradScaler")
    for dtype in (torch.float32, torch.bfloat16) if is_recent else (torch.float32,):
        scales = is_recent and dtype == torch.float32
        scaler = torch.amp.GradScaler("cpu") if scales else None
        model, hold = wrap(network().to(dtype)), hold_last_rank(4, 2)
        optimizer = torch.optim.Adam(model.parameters(), lr=0.01)
        partial = pcoll_torch.attach(model, "solo")

        def backward(factor):
            loss = model(torch.full((8,), dist.get_rank(), dtype=dtype)).square().sum() * factor
            (scaler.scale(loss) if scales else loss).backward()

        def update():
            if scales:
                scaler.step(optimizer)
                scaler.update()
            else:
                optimizer.step()
            optimizer.zero_grad()

        for step in range(8 + dist.get_rank()):
            hold["before"](step)
            with model.no_sync():
                backward(1)
            backward(float("inf") if scales and step == 4 else 1)
            update()
            hold["after"](step)
        for _ in partial.rest():
            update()
        partial.close()
        assert_equal_on_all_ranks(weights(model).float())
        assert not scales or scaler.get_scale() < 2**16


def check_failures_inside_a_step_reach_all_ranks():
    def fail_in_backward(layer, inputs, output):
        output.register_hook(lambda _: 1 / 0)

    model = wrap(network(WIDE))
    partial = pcoll_torch.attach(model, "sync")
    train(model, 4)
    if dist.get_rank() == 1:  # Its first bucket is already in the round when it fails.
        model.module[0].register_forward_hook(fail_in_backward)
    with pytest.raises(ZeroDivisionError if dist.get_rank() == 1 else RuntimeError):
        train(model, 1)
    partial.close()

    model = wrap(network())
    partial = pcoll_torch.attach(model, "majority max_staleness=1")
    train(model, WARMUP)
    if dist.get_rank() == 1:  # The other ranks hang in the barrier.
        partial._rounds._timeout_s = 0.05  # As an argument it would limit the connection setup too.
        with pytest.raises(RuntimeError, match="no round has completed"):
            train(model, 3)
    dist.barrier()
    if dist.get_rank() != 1:
        with pytest.raises(RuntimeError, match="has failed"):
            train(model, 3)
    partial.close()


def check_refusals_name_the_cure():
    class FullyShardedDataParallel(torch.nn.Module):
        pass

    hooked, synchronized = wrap(network()), wrap(network(), broadcast_buffers=False)
    recorder = pcoll_torch.record(hooked, "hooked")
    synchronized.module[1] = torch.nn.SyncBatchNorm(16)  # DDP itself rejects it on a CPU.
    groups = [dist.new_group([rank]) for rank in range(dist.get_world_size())]
    for model, rule, cure in [
        (wrap(network(), find_unused_parameters=True), "solo", "static_graph=True"),
        (synchronized, "solo", "use BatchNorm"),
        (wrap(torch.nn.Embedding(4, 4, sparse=True)), "solo", "sparse=False"),
        (wrap(network(), process_group=groups[dist.get_rank()]), "solo", "over all ranks"),
        (hooked, "solo", "record=directory"),
        (network(), "solo", "expected a DistributedDataParallel"),
        (FullyShardedDataParallel(), "solo", "its successor"),
        (wrap(network()), "local-sgd", "expected sync, solo, majority or quorum"),
        (wrap(network()), "solo" if dist.get_rank() else "majority", "the same rule"),
    ]:
        with pytest.raises((ValueError, TypeError), match=cure):
            pcoll_torch.attach(model, rule)
    with pytest.raises(ValueError, match="CUDA device"):
        pcoll_torch.attach(wrap(network()), "solo", backend="nccl")
    recorder.close()


def check_warns_only_if_nccl_is_left_unasked():
    for job, options, expected in [("nccl", {}, 1), ("nccl", {"backend": "gloo"}, 0),
                                   ("cpu:gloo,cuda:nccl", {}, 0), ("gloo", {}, 0)]:
        model = wrap(network())
        with pytest.MonkeyPatch.context() as patch, warnings.catch_warnings(record=True) as caught:
            warnings.simplefilter("always")
            patch.setattr(dist, "get_backend", lambda group: job)
            pcoll_torch.attach(model, "solo", **options).close()
        assert sum("uses NCCL" in str(each.message) for each in caught) == expected


def check_warns_of_a_rule_that_equals_sync():
    for rule in ("quorum 90%", "solo max_staleness=0", "majority sync_period=1"):
        with pytest.warns(UserWarning, match="same as 'sync'"):
            pcoll_torch.attach(wrap(network()), rule).close()


def check_warns_of_a_collective_in_every_step():
    def log(step):
        if always or partial.waited_for_all:
            logged.append(step)
            dist.all_reduce(torch.zeros(1))

    for always in (True, False):
        model, logged = wrap(network()), []
        partial = pcoll_torch.attach(model, "solo sync_period=4")
        with warnings.catch_warnings(record=True) as caught:
            warnings.simplefilter("always")
            train(model, 15, after=log)
        partial.close()
        count = sum("waited_for_all" in str(each.message) for each in caught)
        assert count == (always and dist.get_rank() == 0)
    assert logged == [0, 1, 2, 3, 7, 11]


def check_misuse_of_rest_is_an_error():
    model = wrap(network())
    partial = pcoll_torch.attach(model, "solo")
    train(model, 4)
    partial.rest()
    with pytest.raises(RuntimeError, match="not iterated"):
        train(model, 1)

    model = wrap(network())
    partial = pcoll_torch.attach(model, "solo")
    with pytest.raises(RuntimeError, match="first 3 steps"):
        train(model, 5 if dist.get_rank() else 1)
        partial.rest()
    partial.close()


if __name__ == "__main__":
    main(globals())
