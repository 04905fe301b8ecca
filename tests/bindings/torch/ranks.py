"""What the scripts that run on real ranks share. Ranks order their steps by files, not by time."""
import csv
import faulthandler
import inspect
import itertools
import json
import os
import sys
import threading
import time
import warnings
from pathlib import Path

import torch
import torch.distributed as dist
from torch.nn.parallel import DistributedDataParallel

WARMUP = 3
CAN_SKIP = "skip_all_reduce_unused_params" in inspect.signature(DistributedDataParallel).parameters
_event_numbers = itertools.count()


def main(functions):
    """Run the functions named on the command line; without torchrun, fork the ranks first."""
    if "RANK" in os.environ:
        dist.init_process_group("gloo")
    else:
        ranks = int(os.environ["WORLD_SIZE"])
        rank = _fork(ranks)
        dist.init_process_group("gloo", store=dist.FileStore("rendezvous", ranks), rank=rank,
                                world_size=ranks)
        # The trainers read these, but find the group already connected.
        os.environ.update(RANK=str(rank), LOCAL_RANK=str(rank), LOCAL_WORLD_SIZE=str(ranks),
                          MASTER_ADDR="127.0.0.1", MASTER_PORT="0")
    for name in sys.argv[1:]:
        faulthandler.dump_traceback_later(int(os.environ.get("PCS_HANG_S", 400)), exit=True)
        functions[name]()
        os.write(1, f"passed {name}\n".encode())


def _fork(ranks):
    """Import PyTorch only once. Each child still ends by a normal shutdown of the interpreter."""
    torch.optim.SGD([torch.zeros(1)], lr=1)  # PyTorch 2 imports its compiler here.
    children = []
    for rank in range(ranks):
        children.append(os.fork())
        if children[-1] == 0:
            return rank
    codes = [os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) for child in children]
    print("exit codes", codes, flush=True)
    os._exit(any(codes))


def wait_until(condition):
    while not condition():
        time.sleep(0.002)


class Events:
    """Named events between ranks. All ranks create their Events in the same order."""

    def __init__(self):
        self.prefix = f"event-{next(_event_numbers)}"

    def set(self, name):
        Path(f"{self.prefix}-{name}").touch()

    def wait(self, name):
        wait_until(Path(f"{self.prefix}-{name}").exists)


def network(width=16, norm=torch.nn.Identity):
    torch.manual_seed(0)
    return torch.nn.Sequential(torch.nn.Linear(8, width), norm(width), torch.nn.Tanh(),
                               torch.nn.Linear(width, width), torch.nn.Tanh(),
                               torch.nn.Linear(width, 1))


WIDE = 520  # The middle layer then fills DDP's first bucket of 1 MiB, so there are several buckets.


def wrap(module, **options):
    return DistributedDataParallel(module, bucket_cap_mb=1, **options)


def batch_loss(model, rank, step):
    points = torch.randn(4, 8, generator=torch.Generator().manual_seed(1000 * rank + step))
    return (model(points) - points.sum(1, keepdim=True).sin()).square().mean()


def train(model, steps, before=lambda step: None, after=lambda step: None, update=None):
    update = update or torch.optim.SGD(model.parameters(), lr=0.002, momentum=0.9).step
    for step in range(steps):
        before(step)
        model.zero_grad()
        batch_loss(model, dist.get_rank(), step).backward()
        update()
        after(step)


def weights(model):
    return torch.cat([each.detach().flatten() for each in model.parameters()])


def assert_equal_on_all_ranks(tensor):
    first = tensor.clone()
    dist.broadcast(first, 0)
    assert torch.equal(first, tensor)


def caught_by(function, *arguments, **keywords):
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        function(*arguments, **keywords)
    return [str(each.message) for each in caught]


def read_rows(directory, rank):
    with open(f"{directory}/rank-{rank}.csv") as file:
        return [{key: float(value) for key, value in row.items()} for row in csv.DictReader(file)]


def read_manifest(directory):
    lines = Path(directory, "recording.yaml").read_text().splitlines()
    return {key: json.loads(value) for key, value in (line.split(": ", 1) for line in lines)}


class Clock:
    """Replaces the recorder's clock by one that only the test advances, so that times are exact."""

    def __init__(self, patch):
        self.now = 0
        patch.setattr(time, "perf_counter", lambda: self.now)

    def advance(self, seconds):
        self.now += seconds


class WaitingClock(Clock):
    """Also advances while the main thread is inside one of torch.distributed's collectives."""

    def __init__(self, patch, seconds):
        super().__init__(patch)
        work_type = torch._C._distributed_c10d.Work
        wait = work_type.wait

        def slow_wait(*arguments):
            self.advance(seconds * (threading.current_thread() is threading.main_thread()))
            return wait(*arguments)

        patch.setattr(work_type, "wait", slow_wait)
