"""Checks of record() that run on every rank of a real job."""
import copy
import io
import os
import random
import signal
import time
import warnings
from pathlib import Path

import pytest
import torch
import torch.distributed as dist
from torch.distributed.algorithms.ddp_comm_hooks.default_hooks import allreduce_hook

import pcoll_torch
from ranks import (CAN_SKIP, WARMUP, WIDE, Clock, batch_loss, main, network, read_manifest,
                   read_rows, train, weights, wrap)


def check_training_is_unchanged_and_buckets_are_listed():
    plain, model = wrap(network(WIDE)), wrap(network(WIDE))
    recorder = pcoll_torch.record(model, "buckets")
    train(plain, 7)
    train(model, 7)
    recorder.close()
    assert torch.equal(weights(plain), weights(model))
    train(model, 1)
    assert [row["step"] for row in read_rows("buckets", dist.get_rank())] == [3, 4, 5, 6]
    rows = [line.split(",") for line in Path("buckets/buckets.csv").read_text().split()[1:]]
    ready = [float(row[2]) for row in rows]
    assert sum(int(row[1]) for row in rows) == len(weights(model))
    assert ready == sorted(ready, reverse=True) and (ready[0], ready[-1]) == (1, 0)
    assert f"gradient_bytes: {4 * len(weights(model))}\n" in Path(
        "buckets/recording.yaml").read_text()


def check_own_time_excludes_waiting():
    def slow_allreduce(state, bucket):
        clock.advance(100 * bucket.is_last())
        return allreduce_hook(state, bucket)

    model = wrap(network(norm=torch.nn.BatchNorm1d))
    with pytest.MonkeyPatch.context() as patch:
        clock = Clock(patch)
        patch.setattr(model, "_sync_module_buffers", lambda rank: clock.advance(1000))
        recorder = pcoll_torch.record(model, "clock", hook=slow_allreduce)
        for step in range(6):
            clock.advance(step)  # loading
            with model.no_sync():
                batch_loss(model, 0, step).backward()
            clock.advance(10)  # a second micro-batch
            batch_loss(model, 1, step).backward()
            clock.advance(0.5)  # the optimizer
        recorder.close()
    times = [(row["compute_s"], row["wait_s"]) for row in read_rows("clock", dist.get_rank())]
    assert times == [(13.5, 1100), (14.5, 1100), (15.5, 1100)]


def check_model_can_be_copied_and_saved():
    model = wrap(network(norm=torch.nn.BatchNorm1d))
    recorder = pcoll_torch.record(model, "copied")
    train(model, 4)
    torch.save(model, io.BytesIO())
    train(copy.deepcopy(model), 2)
    recorder.close()
    assert len(read_rows("copied", dist.get_rank())) == 1


def check_compiled_model_is_recorded_without_warnings():
    model = wrap(network(norm=torch.nn.BatchNorm1d))
    if hasattr(torch, "compile"):
        model = torch.compile(model, backend="eager")
    recorder = pcoll_torch.record(model, "compiled")
    with warnings.catch_warnings(record=True) as caught:
        train(model, 5)
    recorder.close()
    assert not [each.message for each in caught if each.category is UserWarning]
    assert len(read_rows("compiled", dist.get_rank())) == 2


def check_join_records_only_real_steps():
    model = wrap(network())
    recorder = pcoll_torch.record(model, "join")
    with model.join():
        train(model, 5 + dist.get_rank())
    recorder.close()
    assert len(read_rows("join", dist.get_rank())) == 5 + dist.get_rank() - WARMUP


class Branches(torch.nn.Module):
    """Each of its three parameters fills a bucket."""

    def __init__(self, unused):
        super().__init__()
        self.factors = torch.nn.ParameterList(torch.ones(2**18) for _ in range(3))
        self.used = [index for index in range(3) if index != unused]

    def forward(self, points):
        return points * sum(self.factors[index][0] for index in self.used)


def start_skipping(rule, unused, option):
    model = wrap(Branches(unused), skip_all_reduce_unused_params=True, **{option: True})
    return model, (pcoll_torch.attach(model, rule, record="skips") if rule
                   else pcoll_torch.record(model, "skips"))


def check_skipping_the_last_bucket_is_refused():
    """A static graph puts the unused parameters last. Otherwise the first parameter is last."""
    for case in [(None, 1, "static_graph"), ("solo", 1, "static_graph"),
                 (None, 0, "find_unused_parameters"),
                 ("sync", 0, "find_unused_parameters")] if CAN_SKIP else []:
        model, handle = start_skipping(*case)
        with pytest.raises(RuntimeError, match="skip_all_reduce_unused_params.*freeze"):
            train(model, WARMUP + 1)
        handle.close()


def check_skipping_other_buckets_or_none_works():
    for rule, unused, option in [(None, None, "static_graph"), ("sync", None, "static_graph"),
                                 (None, 2, "find_unused_parameters"),
                                 ("sync", 1, "find_unused_parameters")] if CAN_SKIP else []:
        plain = wrap(Branches(unused), **{option: True})
        model, handle = start_skipping(rule, unused, option)
        train(plain, WARMUP + 2)
        train(model, WARMUP + 2)
        handle.close()
        assert torch.allclose(weights(model), weights(plain), rtol=0, atol=1e-6)
        assert len(read_rows("skips", dist.get_rank())) == 2
        dist.barrier()
        assert read_manifest("skips")["other_collectives"] == (option != "static_graph")


def check_only_a_recording_is_replaced():
    model = wrap(network())
    recorder = pcoll_torch.record(model, "again")
    train(model, 5)
    recorder.close()
    own = Path(f"again/rank-{dist.get_rank()}.csv")
    before = own.read_text()
    foreign = Path("again/rank-9.csv")
    if dist.get_rank() == 0:
        foreign.write_text("my,data\n")
    with pytest.raises(OSError, match="not written by pcoll_torch|rank 0 cannot record"):
        pcoll_torch.record(wrap(network()), "again")
    assert own.read_text() == before
    if dist.get_rank() == 0:
        assert foreign.read_text() == "my,data\n"
        foreign.write_text(before)  # It now looks like a file of an earlier, larger job.
    pcoll_torch.record(wrap(network()), "again").close()
    assert not read_rows("again", dist.get_rank()) and not foreign.exists()
    assert Path("again/earlier-1", own.name).read_text() == before
    assert Path("again/earlier-1/rank-9.csv").exists()
    assert Path("again/earlier-1/recording.yaml").exists()


def check_two_models_cannot_share_a_directory():
    model = wrap(network(WIDE))
    recorder = pcoll_torch.record(model, "shared")
    second = wrap(network())
    with pytest.raises(OSError, match="another job or model is recording"):
        pcoll_torch.record(second, "shared", hook=allreduce_hook)
    pcoll_torch.record(second, "unshared", hook=allreduce_hook).close()
    train(model, 6)
    recorder.close()
    rows = read_rows("shared", dist.get_rank())
    assert len(rows) == 3 and all(0 < row["first_bucket_s"] < row["compute_s"] for row in rows)
    assert f"run: {rows[0]['run']:.0f}\n" in Path("shared/recording.yaml").read_text()


def record_a_rule_and_a_killed_job():
    jitter = random.Random(dist.get_rank())
    attached, recorded = wrap(network(WIDE)), wrap(network(WIDE))
    partial = pcoll_torch.attach(attached, "quorum 75%", record="real")
    train(attached, 40, before=lambda step: time.sleep(jitter.uniform(0, 0.03)))
    partial.close()
    pcoll_torch.record(recorded, "times")
    train(recorded, 40, before=lambda step: time.sleep(jitter.uniform(0, 0.03)))
    os.kill(os.getpid(), signal.SIGKILL)


if __name__ == "__main__":
    main(globals())
