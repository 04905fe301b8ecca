"""Checks of Hugging Face's Trainer, on every rank of a real job."""
import os
import warnings

import pytest
import torch
import torch.distributed as dist
from transformers import (LlamaConfig, LlamaForCausalLM, PrinterCallback, Trainer, TrainerCallback,
                          TrainingArguments)

import pcoll_torch
from ranks import (WARMUP, WaitingClock, assert_equal_on_all_ranks, main, read_manifest, read_rows,
                   weights)
from trainer_checks import Hold, assert_counted_once

STEPS = 10
os.environ["ACCELERATE_TORCH_DEVICE"] = "cpu"
warnings.filterwarnings("ignore", "attach.. has changed")


class BeforeStep(TrainerCallback):
    def __init__(self, action):
        self.action = action

    def on_step_begin(self, args, state, control, **keywords):
        self.action(state.global_step)


def make_trainer(before=lambda step: None, model=None, data=None, **options):
    """The model's rotary embeddings are buffers, and its samples have unequal numbers of labels."""
    torch.manual_seed(0)
    model = model or LlamaForCausalLM(LlamaConfig(
        vocab_size=32, hidden_size=16, intermediate_size=16, num_hidden_layers=1,
        num_attention_heads=2, max_position_embeddings=8))
    data = data or [{"input_ids": each, "labels": each.masked_fill(each > 24, -100)}
                    for each in torch.randint(32, (256, 8))]
    arguments = {"use_cpu": True, "max_steps": STEPS, "per_device_train_batch_size": 2,
                 "learning_rate": 0.01, "report_to": "none", "save_strategy": "no",
                 "disable_tqdm": True, **options}
    trainer = Trainer(model, TrainingArguments("output", **arguments), train_dataset=data,
                      callbacks=[BeforeStep(before)])
    trainer.remove_callback(PrinterCallback)
    return trainer


def check_record_changes_nothing_and_subtracts_hidden_waiting():
    plain = make_trainer()
    plain.train()
    with pytest.MonkeyPatch.context() as patch:
        clock = WaitingClock(patch, 100)
        trainer = make_trainer(lambda step: clock.advance(1 + dist.get_rank()))
        handle = pcoll_torch.record(trainer, "times")
        trainer.train()
    assert torch.equal(weights(plain.model), weights(trainer.model))
    assert not handle.changed_settings and trainer.args.average_tokens_across_devices
    rows = read_rows("times", dist.get_rank())
    assert [(row["compute_s"], row["collective_s"], row["synchronized"]) for row in rows] == [
        (1 + dist.get_rank(), 100, 0)] * (STEPS - WARMUP)
    dist.barrier()
    manifest = read_manifest("times")
    assert (manifest["trainer"], manifest["collectives"]) == ("transformers", {})


def check_collectives_that_attach_leaves_are_listed():
    trainer = make_trainer(logging_steps=4, ddp_find_unused_parameters=True)
    pcoll_torch.record(trainer, "logged")
    trainer.train()
    dist.barrier()
    sites = read_manifest("logged")["collectives"]
    assert sites.pop("DDP's find_unused_parameters") == STEPS - WARMUP
    assert sites and set(sites.values()) == {2}
    assert all("/transformers/trainer.py:" in each and "(logging_steps" in each for each in sites)


def check_attach_leaves_no_hidden_waiting():
    trainer = make_trainer(Hold(), gradient_accumulation_steps=2)
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        handle = pcoll_torch.attach(trainer, "solo", record="real")
    names = ["average_tokens_across_devices", "ddp_find_unused_parameters", "ddp_broadcast_buffers"]
    assert [each.partition("=")[0] for each in handle.changed_settings] == names
    assert [all(name in str(each.message) for name in names) for each in caught] == (
        [True] if dist.get_rank() == 0 else [])
    trainer.train()
    assert_equal_on_all_ranks(weights(trainer.model))
    assert not any(row["synchronized"] for row in read_rows("real", dist.get_rank()))
    handle.close()
    assert trainer.args.average_tokens_across_devices
    assert trainer.accelerator.ddp_handler.find_unused_parameters
    assert trainer.model_wrapped.broadcast_buffers
    assert not any("Pcoll" in type(each).__name__ for each in trainer.callback_handler.callbacks)


class Counter(torch.nn.Module):
    def __init__(self):
        super().__init__()
        self.counts = torch.nn.Parameter(torch.zeros(STEPS * dist.get_world_size()))

    def forward(self, index):
        return {"loss": self.counts[index].sum() * dist.get_world_size()}


def check_each_gradient_counts_once():
    model = Counter()
    trainer = make_trainer(Hold(), model, [{"index": each} for each in range(len(model.counts))],
                           per_device_train_batch_size=1, train_sampling_strategy="sequential",
                           optim="sgd", learning_rate=1, lr_scheduler_type="constant",
                           max_grad_norm=0)
    pcoll_torch.attach(trainer, "solo", record="counted")
    trainer.train()
    assert_counted_once(model.counts, "counted", STEPS)


def check_checkpoints_and_a_second_run():
    trainer = make_trainer(save_strategy="steps", save_steps=5)
    pcoll_torch.attach(trainer, "majority", record="resumed")
    trainer.train()
    trainer.train(resume_from_checkpoint="output/checkpoint-5")
    assert_equal_on_all_ranks(weights(trainer.model))
    assert len(read_rows("resumed", dist.get_rank())) == STEPS - 5 - WARMUP
    assert len(read_rows("resumed/earlier-1", dist.get_rank())) == STEPS - WARMUP


class Stream(torch.utils.data.IterableDataset):
    def __iter__(self):
        return iter(())


def check_refusals_name_the_cure():
    recorded = make_trainer()
    pcoll_torch.record(recorded, "unused")
    for trainer, cure in [(make_trainer(include_num_input_tokens_seen=True), "turn it off"),
                          (make_trainer(data=Stream()), "'dispatch_batches': False"),
                          (make_trainer(ddp_find_unused_parameters=True), "static_graph"),
                          (recorded, "record=directory")]:
        with pytest.raises(ValueError, match=cure):
            pcoll_torch.attach(trainer, "solo")
            trainer.train()
    with pytest.MonkeyPatch.context() as patch:
        patch.delattr(Trainer, "_get_num_items_in_batch")
        with pytest.raises(RuntimeError, match="needs Trainer._get_num_items_in_batch"):
            pcoll_torch.record(make_trainer(), "unused")


if __name__ == "__main__":
    main(globals())
