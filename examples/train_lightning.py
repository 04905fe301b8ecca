"""Records a job of Lightning, or trains it under a rule. Lightning starts its own ranks.

    python train_lightning.py                 # writes the directory times
    python train_lightning.py "quorum 75%"    # writes the directory real
"""
import random
import sys
import time

import lightning
import torch
from torch.utils.data import DataLoader, TensorDataset

import pcoll_torch


class Regression(lightning.LightningModule):
    def __init__(self) -> None:
        super().__init__()
        self.layer = torch.nn.Linear(8, 1)

    def training_step(self, batch: list[torch.Tensor], index: int) -> torch.Tensor:
        time.sleep(0.6 if random.SystemRandom().random() < 0.2 else 0.1)  # Some steps straggle.
        points, targets = batch
        loss = (self.layer(points) - targets).square().mean()
        self.log("loss", loss, prog_bar=True)
        return loss

    def configure_optimizers(self) -> torch.optim.Optimizer:
        return torch.optim.SGD(self.parameters(), lr=0.01)


torch.manual_seed(0)
inputs = torch.randn(4000, 8)
loader = DataLoader(TensorDataset(inputs, inputs.sum(1, keepdim=True)), batch_size=4)
trainer = lightning.Trainer(accelerator="cpu", devices=4, strategy="ddp", max_steps=200)
if len(sys.argv) == 1:
    pcoll_torch.record(trainer, "times")
else:
    pcoll_torch.attach(trainer, sys.argv[1], record="real")
trainer.fit(Regression(), loader)
