"""Checks of how record() and attach() treat the rest of the loop, on every rank of a real job."""
import inspect
import sys
import threading

import pytest
import torch
import torch.distributed as dist
from torch.distributed import all_reduce
from torch.distributed.optim import ZeroRedundancyOptimizer

import pcoll_torch
from pcoll_torch import timeline
from pcoll_torch.adapters import c10d
from pcoll_torch.collectives import Collectives
from ranks import (WARMUP, Clock, Events, WaitingClock, batch_loss, caught_by, main, network,
                   read_manifest, read_rows, train, weights, wrap)


def next_line():
    return f"{__file__}:{inspect.currentframe().f_back.f_lineno + 1}"


def read_sites(directory):
    dist.barrier()
    return read_manifest(directory)["collectives"]


def columns(directory, *names):
    return [tuple(row[name] for name in names) for row in read_rows(directory, dist.get_rank())]


def check_waiting_in_collectives_is_not_own_time():
    sites, other_group = {}, dist.new_group()
    alone = [dist.new_group([rank]) for rank in range(dist.get_world_size())][dist.get_rank()]

    def log(step):
        clock.advance(1)
        dist.barrier(alone)  # This joins nobody, and so counts as work.
        if step % 2 == 0:
            sites["even"] = next_line()
            all_reduce(torch.zeros(1))
        if step == 4:
            sites["once"] = next_line()
            work = dist.broadcast(torch.zeros(1), 0, other_group, async_op=True)
            clock.advance(10)
            work.wait()
        if step == 5:  # A writer of checkpoints does not hold up the loop.
            thread = threading.Thread(target=dist.barrier)
            thread.start()
            thread.join()
        if step == 6:  # Neither does a thread that waits in the loop's place.
            sites["handed over"] = next_line()
            work = dist.barrier(async_op=True)
            with pytest.MonkeyPatch.context() as inner:
                inner.setattr(threading, "main_thread", threading.current_thread)
                thread = threading.Thread(target=work.wait)
                thread.start()
                thread.join()

    model = wrap(network())
    with pytest.MonkeyPatch.context() as patch:
        clock = WaitingClock(patch, 100)
        recorder = pcoll_torch.record(model, "logged")
        train(model, 7, before=log)
        recorder.close()
    assert columns("logged", "compute_s", "wait_s", "collective_s", "synchronized") == [
        (101, 0, 0, 0), (111, 200, 200, 1), (101, 0, 0, 0), (201, 100, 100, 1)]
    assert read_sites("logged") == {sites["even"]: 2, sites["once"]: 1, sites["handed over"]: 1}
    assert not read_manifest("logged")["sharded_optimizer"]


def check_only_waits_on_the_loops_streams_are_subtracted():
    """As under Lightning, the hook runs on another stream than the rest of the loop."""
    current = "loop"

    def switch(name):
        nonlocal current
        current = name

    def log(step):
        for name in ("loop", "copying"):
            switch(name)
            dist.barrier()
        switch("hook")

    model = wrap(network())
    with pytest.MonkeyPatch.context() as patch:
        clock = WaitingClock(patch, 100)
        patch.setattr(Collectives, "_current_stream", lambda self: current)
        recorder = pcoll_torch.record(model, "streams")
        train(model, 5, before=log, after=lambda step: clock.advance(1))
        recorder.close()
    assert columns("streams", "compute_s", "collective_s") == [(101, 100)] * 2


def check_a_long_evaluation_takes_no_memory():
    def evaluate(step):
        for _ in range(50 * (step == 4)):
            clock.advance(1)
            dist.barrier()
            assert len(recorder._timeline._points) < 8

    model = wrap(network())
    with pytest.MonkeyPatch.context() as patch:
        clock = WaitingClock(patch, 100)
        patch.setattr(timeline, "_MAX_POINTS", 8)
        recorder = pcoll_torch.record(model, "evaluated")
        train(model, 5, before=evaluate)
        recorder.close()
    assert columns("evaluated", "compute_s", "collective_s") == [(0, 0), (50, 5000)]


def check_the_collectives_of_ddp_are_named():
    masked = network(norm=torch.nn.BatchNorm1d)
    masked.register_buffer("mask", torch.ones(1))
    for number, (module, options, expected) in enumerate([
        (network(), {}, {}),
        (network(norm=torch.nn.BatchNorm1d), {}, {}),  # attach() takes it out of the steps.
        (masked, {}, {"DDP's broadcast_buffers": 2}),
        (network(), {"find_unused_parameters": True}, {"DDP's find_unused_parameters": 2}),
    ]):
        model = wrap(module, **options)
        recorder = pcoll_torch.record(model, f"own-{number}")
        train(model, 5)
        recorder.close()
        assert read_sites(f"own-{number}") == expected


def check_the_wait_for_a_second_model_is_not_own_time():
    """Rank 0's clock advances while it waits for the other model's sum, which rank 1 delays."""
    model, other, events = wrap(network()), wrap(network()), Events()
    idle = wrap(model.module)  # This wrapper of the same parameters is never called.

    def advance(step):
        events.wait(f"waiting-{step}")
        clock.advance(100)
        events.set(f"advanced-{step}")

    def train_other(step):
        loss = batch_loss(other, 0, step)
        if step >= WARMUP and dist.get_rank() == 0:
            threading.Thread(target=advance, args=(step,)).start()
            queue = torch.autograd.Variable._execution_engine.queue_callback
            other.module[0].weight.register_hook(
                lambda _: queue(lambda: events.set(f"waiting-{step}")))
        elif step >= WARMUP:
            events.wait(f"advanced-{step}")
        loss.backward()

    with pytest.MonkeyPatch.context() as patch:
        clock = Clock(patch)
        recorder = pcoll_torch.record(model, "two")
        train(model, 5, before=train_other)
        recorder.close()
    assert columns("two", "compute_s", "collective_s") == [(0, 100 * (dist.get_rank() == 0))] * 2
    assert read_sites("two") == {"the allreduce of another DDP model (Sequential)": 2}
    assert not idle._forward_hooks and not other._forward_hooks


def check_a_sharded_optimizer_is_recognized():
    class Gathering(torch.optim.SGD):
        def step(self):
            dist.broadcast(torch.zeros(1), 0)

    def step_with_closure():
        plain.step(lambda: dist.broadcast(torch.zeros(1), 0))

    models = [wrap(network()) for _ in range(3)]
    zero = ZeroRedundancyOptimizer(models[0].parameters(), torch.optim.SGD, lr=0.01)
    own, plain = Gathering(models[1].parameters(), 0.1), torch.optim.SGD(models[2].parameters(), 0)
    for number, update in enumerate([zero.step, own.step, step_with_closure]):
        recorder = pcoll_torch.record(models[number], f"optimizer-{number}")
        train(models[number], 5, update=update)
        recorder.close()
        assert list(read_sites(f"optimizer-{number}").values()) == [2]
        assert read_manifest(f"optimizer-{number}")["sharded_optimizer"] == (number < 2)


def check_a_subgroup_is_recorded_alone():
    group, rest = dist.new_group([0, 1]), dist.new_group([0, 2])
    if dist.get_rank() < 2:
        model = wrap(network(), process_group=group)
        with pytest.warns(UserWarning, match="only that group is recorded"):
            recorder = pcoll_torch.record(model, "subgroup")
    for step in range(5):
        if dist.get_rank() != 1:  # This joins no two ranks of the recorded group.
            dist.barrier(rest)
        if dist.get_rank() < 2:
            train(model, 1)
    if dist.get_rank() < 2:
        recorder.close()
    assert read_sites("subgroup") == {}
    manifest = read_manifest("subgroup")
    assert (manifest["ranks"], manifest["subgroups"], manifest["layout"]) == (2, True, "dp=2")


def check_attach_names_a_periodic_collective():
    for rule, expected in [("solo", 1), ("solo sync_period=5", 0), ("sync", 0)]:
        def log(step):
            if (step + 1) % 5 == 0:
                dist.all_reduce(torch.zeros(1))

        model = wrap(network())
        partial = pcoll_torch.attach(model, rule)
        caught = caught_by(train, model, 26, after=log)
        partial.close()
        site = f"{__file__}:{log.__code__.co_firstlineno + 2} "
        assert sum(site in each for each in caught) == expected * (dist.get_rank() == 0), rule


def check_other_calls_of_nccl_are_named():
    def log(step):
        dist.all_reduce(torch.zeros(1))
        dist.all_reduce(torch.zeros(1), group=gloo)

    model, gloo = wrap(network()), dist.new_group()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(c10d, "backend", lambda group, device: "gloo" if group is gloo else "nccl")
        partial = pcoll_torch.attach(model, "sync", backend="gloo")
        assert not caught_by(train, model, 5, after=log)
        partial._watch = type(partial._watch)(True, partial._gate, "nccl")
        (message,) = caught_by(train, model, 5, after=log)
    partial.close()
    assert "deadlock" in message and f"{__file__}:{log.__code__.co_firstlineno + 1}," in message


def check_waited_for_all_warns_without_a_period():
    for rule, expected in [("solo max_staleness=2", 1), ("solo max_staleness=2 sync_period=8", 0),
                           ("solo", 0), ("sync", 0)]:
        model = wrap(network())
        partial = pcoll_torch.attach(model, rule)
        assert not caught_by(train, model, 4)
        caught = caught_by(train, model, 4, after=lambda step: partial.waited_for_all)
        partial.close()
        assert sum("sync_period" in each for each in caught) == expected, rule


def make_passes(kinds, update=None, rule="solo"):
    """A pass is (k)ept, (d)iscarded, discarded under (n)o_sync, (a)ccumulated or (i)nfinite."""
    model = wrap(network())
    optimizer = torch.optim.SGD(model.parameters(), lr=0.01)
    partial = pcoll_torch.attach(model, rule)
    try:
        for step, kind in enumerate(kinds):
            with model.no_sync() if kind == "n" else torch.enable_grad():
                loss = batch_loss(model, dist.get_rank(), step)
                (loss * (float("inf") if kind == "i" else 1)).backward()
            if kind == "k" and all(each.grad.isfinite().all() for each in model.parameters()):
                update(model) if update else optimizer.step()
            if kind != "a":
                optimizer.zero_grad(set_to_none=len(kinds) % 2)
    finally:
        partial.close()


def check_mixing_kept_and_discarded_passes_is_an_error():
    def update_data(model):
        for each in model.parameters():
            each.data -= 0.01 * each.grad

    lockstep = "quorum 1 grace=1000s"  # The rule allows late gradients, but none is late.
    for kinds, update in [("kd" * 10, None), ("kd" * 10 + "k", update_data),
                          ("kkkkkd" * 7, None), ("akd" * 8, None)]:
        with pytest.raises(RuntimeError, match=r"no_sync\(\)"):
            make_passes(kinds, update, lockstep)
    spikes = "".join("k" * length + "d" for length in (5, 9, 6, 11, 7, 8))
    for kinds, update in [("kn" * 12, None), ("aak" * 8, None), ("aak" * 9, update_data),
                          ("ki" * 12, None), ("d" * 20, None), ("k" * 20, update_data),
                          (spikes, None), (("k" * 20 + "d") * 7, None),
                          ("k" * 60 + "kd" * 7, None)]:
        make_passes(kinds, update, lockstep)
    make_passes("kd" * 10, rule="sync")


def describe_patches(model):
    return (dict(vars(dist.ProcessGroup)), dict(vars(torch._C._distributed_c10d.Work)),
            sys.getswitchinterval(), [name for name in vars(model) if "_sync_buf" in name],
            [len(each._backward_hooks or ()) for each in model.parameters()])


def check_close_restores_everything():
    plain, first = wrap(network()), wrap(network())
    second = wrap(network(norm=torch.nn.BatchNorm1d))
    before = describe_patches(first), describe_patches(second)
    handles = [pcoll_torch.attach(first, "solo grace=1000s"), pcoll_torch.record(second, "closed")]
    for model in (first, second):
        train(model, 6)
    assert all(old != new for old, new in zip(before[0][:3], describe_patches(first)))
    for handle in handles:  # They end in the order in which they began.
        handle.close()
    assert (describe_patches(first), describe_patches(second)) == before

    train(first, 2)
    again = pcoll_torch.record(first, "reopened")
    train(first, 4)
    again.close()
    for steps in (6, 2, 4):
        train(plain, steps)
    assert torch.allclose(weights(first), weights(plain), rtol=0, atol=1e-6)
    assert len(read_rows("reopened", dist.get_rank())) == 1


def check_a_missing_private_name_is_a_clear_error():
    model = wrap(network(norm=torch.nn.BatchNorm1d))
    before = describe_patches(model)
    with pytest.MonkeyPatch.context() as patch:
        patch.delattr(type(model), "_sync_buffers")
        with pytest.raises(RuntimeError, match="needs DistributedDataParallel._sync_buffers to"):
            pcoll_torch.record(model, "missing")
    assert describe_patches(model) == before


if __name__ == "__main__":
    main(globals())
