"""From measuring stragglers to training without waiting for them, on a CPU.

    python3 eager_sgd.py train --record times                      # 1. measure
    pcollsim compare times --schedules -o answer                   # 2. predict
    python3 eager_sgd.py replay answer                             # 3. check learning
    python3 eager_sgd.py train --rule "quorum 75%" --record real   # 4. run
    pcollsim compare times --measured real                         # 5. check the prediction

A small network learns to classify random points. Sleeping stands in for batches of uneven cost.
`train` starts its own ranks on this host, unless it runs under torchrun.
"""
import argparse
import os
import random
import tempfile
import time
from typing import Any

import torch
import torch.distributed
from torch.nn.functional import cross_entropy
from torch.nn.parallel import DistributedDataParallel

import pcoll_torch

dist: Any = torch.distributed

FEATURES, CLASSES, BATCH = 32, 10, 32
FIXED = torch.Generator().manual_seed(1)
TEACHER = torch.randn(FEATURES, CLASSES, generator=FIXED)
HELD_OUT = torch.randn(4096, FEATURES, generator=FIXED)


def make(steps: int) -> tuple[torch.nn.Module, torch.optim.Optimizer, Any]:
    """Create a model, an optimizer, and a learning rate that falls to zero in `steps` steps."""
    model = torch.nn.Sequential(torch.nn.Linear(FEATURES, 64), torch.nn.ReLU(),
                                torch.nn.Linear(64, CLASSES))
    optimizer = torch.optim.SGD(model.parameters(), lr=0.2, momentum=0.9)
    scheduler = torch.optim.lr_scheduler.LambdaLR(optimizer, lambda step: max(0, 1 - step / steps))
    return model, optimizer, scheduler


def loss_on(model: torch.nn.Module, points: torch.Tensor) -> torch.Tensor:
    return cross_entropy(model(points), (points @ TEACHER).argmax(1))


def batch_loss(model: torch.nn.Module, rank: int, step: int) -> torch.Tensor:
    """Batches are random here. With a data set, `rank` and `step` would select the samples."""
    return loss_on(model, torch.randn(BATCH, FEATURES))


def evaluate(model: torch.nn.Module) -> float:
    return loss_on(model, HELD_OUT).item()


def train(arguments: argparse.Namespace) -> None:
    """Run an ordinary DDP loop, with one added line to record it or to apply a rule."""
    rank = dist.get_rank()
    torch.manual_seed(rank)
    module, optimizer, scheduler = make(arguments.steps)
    model = DistributedDataParallel(module)

    if arguments.rule:
        pcoll_torch.attach(model, arguments.rule, record=arguments.record)
    elif arguments.record:
        pcoll_torch.record(model, arguments.record)

    cost = random.Random(rank)
    start = time.perf_counter()
    for step in range(arguments.steps):
        time.sleep(0.07 * cost.lognormvariate(0, 0.5))
        optimizer.zero_grad()
        torch.autograd.backward(batch_loss(model, rank, step))
        optimizer.step()
        scheduler.step()

    if rank == 0:
        throughput = arguments.steps / (time.perf_counter() - start)
        print(f"{arguments.rule or 'plain DDP'}: {throughput:.2f} steps per second, "
              f"held-out loss {evaluate(module):.4f}")
    dist.destroy_process_group()


def train_local_rank(rank: int, rendezvous: str, arguments: argparse.Namespace) -> None:
    dist.init_process_group("gloo", store=dist.FileStore(rendezvous, arguments.ranks), rank=rank,
                            world_size=arguments.ranks)
    train(arguments)


def start_local_ranks(arguments: argparse.Namespace) -> None:
    os.environ["GLOO_SOCKET_IFNAME"] = "lo"
    processes: Any = torch.multiprocessing
    with tempfile.TemporaryDirectory() as directory:
        processes.start_processes(train_local_rank, (f"{directory}/rendezvous", arguments),
                                  nprocs=arguments.ranks, start_method="fork")


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(dest="command", required=True)
    training = commands.add_parser("train", help="train with real processes")
    training.add_argument("--rule", help="a rule for pcoll_torch.attach (default: plain DDP)")
    training.add_argument("--record", metavar="DIR", help="record the step times in DIR")
    training.add_argument("--ranks", type=int, default=4, help="ranks to start (default: 4)")
    replaying = commands.add_parser("replay", help="check learning in one process")
    replaying.add_argument("schedules", help="the output directory of compare --schedules")
    replaying.add_argument("--rules", help="rules to replay, separated by commas (default: all)")
    for command in (training, replaying):
        command.add_argument("--steps", type=int, default=140, help="steps per run (default: 140)")
    return parser.parse_args()


def main() -> None:
    arguments = parse_arguments()
    torch.set_num_threads(1)
    if arguments.command == "replay":
        pcoll_torch.replay(arguments.schedules, make, batch_loss, evaluate, steps=arguments.steps,
                           rules=arguments.rules)
    elif "RANK" in os.environ:
        dist.init_process_group("gloo")
        train(arguments)
    else:
        start_local_ranks(arguments)


if __name__ == "__main__":
    main()
