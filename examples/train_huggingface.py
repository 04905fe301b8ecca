"""Records a job of Hugging Face's Trainer, or trains it under a rule.

    torchrun --nproc-per-node 4 train_huggingface.py                 # writes the directory times
    torchrun --nproc-per-node 4 train_huggingface.py "quorum 75%"    # writes the directory real

It needs transformers and accelerate, runs on CPUs and downloads nothing.
"""
import random
import sys
import time

import torch
from transformers import LlamaConfig, LlamaForCausalLM, Trainer, TrainingArguments

import pcoll_torch


def collate(samples: list[torch.Tensor]) -> dict[str, torch.Tensor]:
    time.sleep(0.6 if random.SystemRandom().random() < 0.2 else 0.1)  # The loader straggles.
    return {"input_ids": torch.stack(samples), "labels": torch.stack(samples)}


torch.manual_seed(0)
model = LlamaForCausalLM(LlamaConfig(vocab_size=64, hidden_size=32, intermediate_size=64,
                                     num_hidden_layers=2, num_attention_heads=2))
arguments = TrainingArguments("output", max_steps=200, per_device_train_batch_size=2,
                              save_strategy="no", use_cpu=True)
trainer = Trainer(model, arguments, collate, train_dataset=list(torch.randint(64, (4000, 16))))
if len(sys.argv) == 1:
    pcoll_torch.record(trainer, "times")
else:
    pcoll_torch.attach(trainer, sys.argv[1], record="real")
trainer.train()
