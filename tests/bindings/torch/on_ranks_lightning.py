"""Checks of Lightning's Trainer, on every rank of a real job."""
import logging
import os
import pickle
import signal
import warnings

import lightning.pytorch
import pytest
import pytorch_lightning
import torch
import torch.distributed as dist
from lightning.pytorch.utilities.exceptions import SIGTERMException

import pcoll_torch
from ranks import (CAN_SKIP, WARMUP, Events, WaitingClock, assert_equal_on_all_ranks, main,
                   read_manifest, read_rows, weights)
from trainer_checks import Hold, assert_counted_once

STEPS = 10
HAS_BROADCAST = tuple(map(int, lightning.__version__.split(".")[:3])) >= (2, 5, 2)
warnings.simplefilter("ignore")
logging.disable(logging.INFO)


def make(before=lambda step: None, package=lightning.pytorch, steps=STEPS, logs=False, **options):
    """Return a trainer, and a module with a buffer whose gradients are unit vectors."""
    ranks = dist.get_world_size()

    class Counter(package.LightningModule):
        def __init__(self):
            super().__init__()
            self.counts = torch.nn.Parameter(torch.zeros(steps * ranks))
            self.register_buffer("scale", torch.tensor(float(ranks)))

        def training_step(self, batch, index):
            before(self.global_step)
            loss = self.counts[self.global_step * ranks + self.global_rank] * self.scale
            self.log("loss", loss, sync_dist=logs)  # the site
            return loss

        def train_dataloader(self):
            return torch.utils.data.DataLoader(range(steps * ranks))

        def configure_optimizers(self):
            return torch.optim.SGD(self.parameters(), lr=1)

    options = {"accelerator": "cpu", "devices": ranks, "strategy": "ddp", "max_epochs": 1,
               "logger": False, "enable_checkpointing": False, "enable_progress_bar": False,
               "enable_model_summary": False, **options}
    return package.Trainer(**options), Counter()


def check_record_changes_nothing_and_subtracts_hidden_waiting():
    with pytest.MonkeyPatch.context() as patch:
        clock = WaitingClock(patch, 100)
        trainer, module = make(lambda step: clock.advance(1 + dist.get_rank()))
        assert not pcoll_torch.record(trainer, "times").changed_settings
        trainer.fit(module)
    assert torch.equal(weights(module), torch.full_like(module.counts, -1))
    rows = read_rows("times", dist.get_rank())
    assert [(row["compute_s"], row["collective_s"], row["synchronized"]) for row in rows] == [
        (1 + dist.get_rank(), 100 * HAS_BROADCAST, 0)] * (STEPS - WARMUP)
    dist.barrier()
    manifest = read_manifest("times")
    assert (manifest["trainer"], manifest["collectives"]) == ("lightning", {})


def check_synchronized_logging_is_traced_to_the_users_line():
    trainer, module = make(logs=True)
    pcoll_torch.record(trainer, "logged")
    trainer.fit(module)
    dist.barrier()
    with open(__file__) as file:
        line = 1 + [each.endswith("# the site\n") for each in file].index(True)
    assert read_manifest("logged")["collectives"] == {f"{__file__}:{line}": STEPS - WARMUP}


def check_no_hidden_waiting_and_each_gradient_counts_once():
    for package in (lightning.pytorch, pytorch_lightning):
        trainer, module = make(Hold(), package)
        handle = pcoll_torch.attach(trainer, "solo", record="counted")
        assert "broadcast_buffers" in handle.changed_settings[0]
        assert "sync_dist=True" in handle.changed_settings[0]
        assert ("SIGTERM" in handle.changed_settings[-1]) == HAS_BROADCAST
        trainer.fit(module)
        assert_counted_once(module.counts, "counted", STEPS)
        handle.close()
        assert "_broadcast_sigterm_tensor" not in vars(trainer.fit_loop.epoch_loop)
        assert "_sigterm_notifier_fn" not in vars(trainer._signal_connector)
        assert not any("Pcoll" in type(each).__name__ for each in trainer.callbacks)


def stop_by_lightnings_own_handler():
    trainer, module = make(lambda step: step == 5 and os.kill(os.getpid(), signal.SIGTERM))
    pcoll_torch.attach(trainer, "quorum 1 grace=1000s")
    with pytest.raises(SIGTERMException):
        trainer.fit(module)
    assert trainer.global_step == 6


def check_a_real_sigterm_stops_all_ranks_after_the_same_step():
    """The signal arrives while the last rank is behind, at the first, the last or all ranks."""
    if not HAS_BROADCAST:
        return stop_by_lightnings_own_handler()
    rank, last = dist.get_rank(), dist.get_world_size() - 1
    for receivers in ([0], [last], range(last + 1)):
        events = Events()

        def before(step):
            if rank == last and step == 4:
                events.wait("ahead")
            if rank == 0 and step == 8:
                events.set("ahead")
            if rank in receivers and step == (4 if rank == last else 8):
                os.kill(os.getpid(), signal.SIGTERM)

        directory = f"saved-{len(receivers)}-{receivers[0]}"
        saver = lightning.pytorch.callbacks.ModelCheckpoint(directory, save_on_exception=True)
        trainer, module = make(before, steps=100, callbacks=[saver], enable_checkpointing=True)
        pcoll_torch.attach(trainer, "solo max_staleness=6")
        with pytest.raises(SIGTERMException):
            trainer.fit(module)
        assert trainer.received_sigterm and 9 <= trainer.global_step <= 9 + 6 + 1
        assert_equal_on_all_ranks(torch.tensor(trainer.global_step))
        assert_equal_on_all_ranks(weights(module))
        (name,) = os.listdir(directory)
        saved = torch.load(f"{directory}/{name}", weights_only=False)
        assert torch.equal(saved["state_dict"]["counts"], module.counts)


def check_a_trainer_can_be_pickled_for_spawned_ranks():
    trainer, module = make(Hold())
    pcoll_torch.attach(trainer, "solo", record="pickled")
    pickle.loads(pickle.dumps(trainer)).fit(module)
    assert_counted_once(module.counts, "pickled", STEPS)


def check_skipping_the_last_bucket_is_refused():
    if not CAN_SKIP:
        return
    trainer, module = make(strategy=lightning.pytorch.strategies.DDPStrategy(
        static_graph=True, skip_all_reduce_unused_params=True, bucket_cap_mb=1))
    module.unused = torch.nn.Linear(600, 600)  # The weight fills a bucket, and the bias is last.
    pcoll_torch.attach(trainer, "solo")
    with pytest.raises(RuntimeError, match="skip_all_reduce_unused_params.*freeze"):
        trainer.fit(module)


def check_refusals_name_the_cure():
    callbacks = lightning.pytorch.callbacks
    timed = callbacks.ModelCheckpoint(train_time_interval=callbacks.timer.timedelta(hours=1))
    for options, cure in [({"max_time": "00:01:00:00"}, "use max_steps"),
                          ({"callbacks": [timed], "enable_checkpointing": True}, "every_n_train"),
                          ({"strategy": "ddp_find_unused_parameters_true"}, "static_graph")]:
        trainer, module = make(**options)
        with pytest.raises(ValueError, match=cure):
            pcoll_torch.attach(trainer, "solo")
            trainer.fit(module)
    if not HAS_BROADCAST:
        return
    trainer, module = make()
    with pytest.MonkeyPatch.context() as patch:
        patch.delattr(type(trainer._signal_connector), "_sigterm_notifier_fn")
        with pytest.raises(RuntimeError, match="_sigterm_notifier_fn to replace"):
            pcoll_torch.attach(trainer, "solo")


if __name__ == "__main__":
    main(globals())
