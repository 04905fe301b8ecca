"""Checks of record() and attach() with FSDP2, on every rank of a real job of four ranks."""
import warnings

import pytest
import torch
import torch.distributed as dist
from torch.distributed.device_mesh import init_device_mesh
from torch.distributed.fsdp import MixedPrecisionPolicy, fully_shard
from torch.distributed.tensor import DTensor, Partial
from torch.distributed.tensor.parallel import ColwiseParallel, parallelize_module

import pcoll_torch
import stand_in_fsdp
from pcoll_torch.adapters import fsdp
from ranks import (WARMUP, Clock, Events, WaitingClock, assert_equal_on_all_ranks, batch_loss, main,
                   network, read_manifest, read_rows, train, wrap)

stand_in_fsdp.install()
warnings.filterwarnings("ignore", "attach.. for HSDP is experimental|FSDP2-wrapped module")


def make_mesh(*shape):
    return init_device_mesh("cpu", shape, mesh_dim_names=("replica", "shard")[-len(shape):])


def shard(module, mesh, **options):
    for child in module.children():
        if list(child.parameters()):
            fully_shard(child, mesh=mesh, **options)
    return fully_shard(module, mesh=mesh, **options)


def weights(model):
    return torch.cat([each.detach().full_tensor().flatten() for each in model.parameters()])


def train_with_accumulation(model, skip):
    optimizer = torch.optim.Adam(model.parameters(), lr=0.01)
    for step in range(7):
        for part in range(2):
            skip(model, part == 1)
            batch_loss(model, dist.get_rank(), 2 * step + part).backward()
        torch.nn.utils.clip_grad_norm_(model.parameters(), 0.5)
        optimizer.step()
        optimizer.zero_grad(set_to_none=step % 2)


def check_record_and_sync_change_no_bit():
    bfloat16 = MixedPrecisionPolicy(torch.bfloat16)
    for number, (shape, options, skip) in enumerate([
        ((2, 2), {}, lambda model, is_last: None),
        ((2, 2), {"mp_policy": bfloat16}, lambda model, is_last: None),
        ((2, 2), {}, lambda model, is_last: model.set_requires_gradient_sync(is_last)),
        ((2, 2), {}, lambda model, is_last: model.set_requires_all_reduce(is_last)),
        ((4,), {}, lambda model, is_last: model.set_requires_gradient_sync(is_last)),
    ]):
        mesh = make_mesh(*shape)
        plain, recorded, attached = (shard(network(15), mesh, **options) for _ in range(3))
        train_with_accumulation(plain, skip)
        recorder = pcoll_torch.record(recorded, f"same-{number}")
        train_with_accumulation(recorded, skip)
        recorder.close()
        assert torch.equal(weights(plain), weights(recorded))
        assert len(read_rows(f"same-{number}", dist.get_rank())) == (7, 14)[number < 2] - WARMUP
        if len(shape) == 2:
            partial = pcoll_torch.attach(attached, "sync")
            train_with_accumulation(attached, skip)
            partial.close()
            assert torch.equal(weights(plain), weights(attached)), number
            for model in (plain, attached):  # FSDP averages by itself again.
                train_with_accumulation(model, skip)
            assert torch.equal(weights(plain), weights(attached)), number


def check_waiting_is_separated_from_own_time():
    """A step has at least six all-gathers and reduce-scatters and, under HSDP, three allreduces."""
    own_s = 3000 if dist.get_rank() == 3 else 1000
    for shape, kind, layout in [((2, 2), "hsdp", "dp=2,shard=2"), ((4,), "fsdp", "dp=1,shard=4")]:
        model = shard(network(), make_mesh(*shape))
        with pytest.MonkeyPatch.context() as patch:
            clock = WaitingClock(patch, 100)
            recorder = pcoll_torch.record(model, kind)
            train(model, 16, before=lambda step: clock.advance(own_s))
            recorder.close()
        for row in read_rows(kind, dist.get_rank()):
            assert row["compute_s"] - row["replica_wait_s"] == own_s
            assert not row["synchronized"] and row["collective_s"] == 0
            if kind == "hsdp":
                assert row["replica_wait_s"] >= 600 and row["wait_s"] == 300
            else:
                assert row["replica_wait_s"] == 0 and row["wait_s"] >= 600
        dist.barrier()
        manifest = read_manifest(kind)
        assert (manifest["job"], manifest["layout"], manifest["collectives"]) == (kind, layout, {})
        assert manifest["gradient_bytes"] == 4 * len(weights(model))


def check_collectives_of_dtensor_are_timed_and_named():
    mesh, model = make_mesh(4), wrap(network())
    redispatch = torch._ops.OpOverload.redispatch

    def wait_slowly(operator, keys, *arguments):
        is_backend = not keys.has(torch._C.DispatchKey.BackendSelect)
        clock.advance(100 * (is_backend and "wait_tensor" in operator.__name__))
        return redispatch(operator, keys, *arguments)

    def log(step):
        clock.advance(1)
        assert DTensor.from_local(torch.ones(1), mesh, [Partial()]).full_tensor().item() == 4

    with pytest.MonkeyPatch.context() as patch:
        clock = Clock(patch)
        patch.setattr(torch._ops.OpOverload, "redispatch", wait_slowly)
        recorder = pcoll_torch.record(model, "dtensor")
        train(model, 5, before=log)
        recorder.close()
    assert [(row["compute_s"], row["collective_s"], row["synchronized"])
            for row in read_rows("dtensor", dist.get_rank())] == [(1, 100, 1)] * 2
    dist.barrier()
    (site,) = read_manifest("dtensor")["collectives"]
    assert site.startswith(f"{__file__}:")
    assert not torch._C._dispatch_has_kernel_for_dispatch_key("_c10d_functional::wait_tensor",
                                                              "BackendSelect")


class Counter(torch.nn.Module):
    """The gradient has one nonzero element in each shard."""

    def __init__(self, size):
        super().__init__()
        self.counts = torch.nn.Parameter(torch.zeros(2, size))

    def forward(self, total, index):
        return total + self.counts[:, index].sum() * dist.get_world_size()


class Counters(torch.nn.Module):
    """The second layer is used twice."""

    def __init__(self, size):
        super().__init__()
        self.first, self.second = Counter(size), Counter(size)

    def forward(self, index):
        total = self.first(torch.zeros((), requires_grad=True), index)
        return self.second(self.second(total, index), index)


def check_no_hidden_waiting_and_each_gradient_counts_once():
    """Replica 1 stays in a step until replica 0 is three steps ahead. Their lengths differ too."""
    rank, events = dist.get_rank(), Events()
    lengths = [12, 12, 9, 9]
    model = shard(Counters(4 * 12), make_mesh(2, 2))
    optimizer = torch.optim.SGD(model.parameters(), lr=1)
    partial = pcoll_torch.attach(model, "solo", record="counted")

    def update():
        torch.nn.utils.clip_grad_norm_(model.parameters(), 1e9)
        optimizer.step()
        optimizer.zero_grad()

    for step in range(lengths[rank]):
        events.set(f"{rank}-{step}")
        if rank >= 2 and step == 4:
            events.wait("0-7")
        model(4 * step + rank).backward()
        update()
    for _ in partial.rest():
        update()
    partial.close()
    expected = torch.tensor([[-float(step < length) for length in lengths] for step in range(12)])
    assert torch.equal(model.first.counts.full_tensor(), expected.flatten().expand(2, -1))
    assert torch.equal(model.second.counts.full_tensor(), 2 * expected.flatten().expand(2, -1))
    ages = [row["taken_round"] - row["round"] for row in read_rows("counted", rank)]
    assert rank < 2 or ages[4 - WARMUP] >= 3


def check_shards_may_disagree():
    """In the last step only one shard is late, so only its group has a sum left for rest()."""
    rank, events = dist.get_rank(), Events()
    model = fully_shard(network(), mesh=make_mesh(2, 2))
    optimizer = torch.optim.Adam(model.parameters(), lr=0.01)
    partial = pcoll_torch.attach(model, "solo grace=200ms", record="disagree")
    begin_step, updates = partial._rounds.begin_step, 0

    def begin_late():
        if rank == 3 and partial._rounds.next_step == 2:
            events.wait("1")
        return begin_step()

    def update():
        nonlocal updates
        updates += 1
        if rank == 1 and updates == WARMUP + 3:
            events.set("1")
        torch.nn.utils.clip_grad_norm_(model.parameters(), 0.1)
        optimizer.step()

    partial._rounds.begin_step = begin_late
    train(model, WARMUP + 3, update=update)
    for _ in partial.rest():
        update()
    partial.close()
    assert updates == WARMUP + 4
    last = read_rows("disagree", rank)[-1]
    assert rank != 3 or last["taken_round"] == last["round"] + 1
    assert_equal_on_all_ranks(weights(model))


def check_a_changing_set_of_parameters_is_an_error():
    model = shard(network(), make_mesh(2, 2))
    partial = pcoll_torch.attach(model, "solo")
    train(model, WARMUP)
    model[0].bias.requires_grad_(False)
    with pytest.raises(RuntimeError, match="same parameters|has failed or exited"):
        train(model, 1)
    partial.close()


def check_refusals_name_the_cure():
    cube = init_device_mesh("cpu", (2, 1, 2), mesh_dim_names=("replica", "shard", "tensor"))
    parallel = parallelize_module(network(), cube["tensor"], {"0": ColwiseParallel()})
    hooked, parts = shard(network(), make_mesh(2, 2)), network()
    hooked[0].weight.register_post_accumulate_grad_hook(lambda parameter: None)
    for index in (0, 3):
        fully_shard(parts[index], mesh=make_mesh(2, 2))
    for model, cure in [(shard(network(), make_mesh(4)), "use hybrid sharding"),
                        (shard(network(), make_mesh(1, 4)), "use hybrid sharding"),
                        (fully_shard(parallel, mesh=cube["replica", "shard"]), "would drift apart"),
                        (hooked, "remove the hook"), (parts, "on the whole model")]:
        with pytest.raises((ValueError, TypeError), match=cure):
            pcoll_torch.attach(model, "solo")


def check_a_missing_private_name_is_a_clear_error():
    model = shard(network(), make_mesh(2, 2))
    (unit,) = fsdp._units_of(model[0]._get_fsdp_state())
    group = unit.mesh_info.replicate_process_group
    with pytest.MonkeyPatch.context() as patch:
        patch.delattr(type(model._get_fsdp_state()), "_root_post_backward_final_callback")
        with pytest.raises(RuntimeError, match="needs FSDPState._root_post.*supported versions"):
            pcoll_torch.attach(model, "solo")
    assert unit.mesh_info.replicate_process_group is group and "post_backward" not in vars(unit)


if __name__ == "__main__":
    main(globals())
