"""The jobs of benchmarks/frameworks.py. Their models are tiny, and sleeps stand in for the work."""
from typing import Any, Callable, NamedTuple

import lightning
import torch
import torch.distributed
import transformers

dist: Any = torch.distributed


class Run(NamedTuple):
    steps: int
    before_step: Callable[[int], None]
    run_line: Callable[[object], None]  # It receives the model or the trainer.


class Job(NamedTuple):
    run: Callable[[Run], None]
    target: str  # the variable that the printed line names
    ranks: int = 4
    shards: int = 1


def make_network() -> torch.nn.Sequential:
    torch.manual_seed(0)
    return torch.nn.Sequential(*(torch.nn.Linear(16, 16) for _ in range(3)))


def make_ddp() -> torch.nn.Module:
    return torch.nn.parallel.DistributedDataParallel(make_network())


def make_hsdp(shards: int) -> torch.nn.Module:
    from torch.distributed.fsdp import fully_shard  # type: ignore[attr-defined]
    mesh = dist.device_mesh.init_device_mesh("cpu", (dist.get_world_size() // shards, shards),
                                             mesh_dim_names=("replicate", "shard"))
    model = make_network()
    for module in (model[0], model[1], model):
        fully_shard(module, mesh=mesh)
    return model


def train(model: torch.nn.Module, run: Run, logging_period: int = 0) -> None:
    optimizer = torch.optim.SGD(model.parameters(), lr=0.01)
    run.run_line(model)
    for step in range(run.steps):
        run.before_step(step)
        loss = model(torch.randn(4, 16)).square().mean()
        loss.backward()
        torch.nn.utils.clip_grad_norm_(model.parameters(), 1)  # type: ignore[attr-defined]
        optimizer.step()
        optimizer.zero_grad()
        if logging_period and step % logging_period == 0:
            dist.all_reduce(loss.detach())


def run_huggingface(run: Run) -> None:
    class Sleep(transformers.TrainerCallback):
        def on_step_begin(self, args: Any, state: Any, control: Any, **keywords: Any) -> None:
            run.before_step(state.global_step)

    torch.manual_seed(0)
    model = transformers.LlamaForCausalLM(transformers.LlamaConfig(
        vocab_size=32, hidden_size=16, intermediate_size=16, num_hidden_layers=1,
        num_attention_heads=2))
    arguments = transformers.TrainingArguments(
        "output", use_cpu=True, max_steps=run.steps, per_device_train_batch_size=1,
        save_strategy="no", disable_tqdm=True)
    data = [{"input_ids": each, "labels": each} for each in torch.randint(32, (4 * run.steps, 8))]
    trainer = transformers.Trainer(model, arguments, train_dataset=data, callbacks=[Sleep()])
    trainer.remove_callback(transformers.PrinterCallback)
    run.run_line(trainer)
    trainer.train()


def run_lightning(run: Run) -> None:
    class Module(lightning.LightningModule):
        def __init__(self) -> None:
            super().__init__()
            self.network = make_network()

        def training_step(self, batch: torch.Tensor, index: int) -> Any:
            run.before_step(index)
            return self.network(batch).square().mean()

        def configure_optimizers(self) -> torch.optim.Optimizer:
            return torch.optim.SGD(self.parameters(), lr=0.01)

    trainer = lightning.Trainer(accelerator="cpu", devices=4, strategy="ddp", max_epochs=1,
                                logger=False, enable_checkpointing=False,
                                enable_progress_bar=False, enable_model_summary=False)
    run.run_line(trainer)
    data: Any = torch.randn(4 * run.steps, 16)
    trainer.fit(Module(), torch.utils.data.DataLoader(data))


JOBS = {
    "Hugging Face's Trainer": Job(run_huggingface, "trainer"),
    "Lightning": Job(run_lightning, "trainer"),
    "HSDP, 4 × 2, with clipping": Job(lambda run: train(make_hsdp(2), run), "model", 8, 2),
    "DDP that logs in every fifth step": Job(lambda run: train(make_ddp(), run, 5), "model"),
}
