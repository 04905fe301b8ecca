"""Train with PyTorch's HierarchicalModelAverager on 4 processes, and compare with the simulator.

Usage: pytorch.py FILE, where FILE is the output of groups_training_data for pytorch.sh's scenario.
"""
import os
import sys
from collections import OrderedDict

import torch
import torch.distributed as dist
from torch.distributed.algorithms.model_averaging.hierarchical_model_averager import (
    HierarchicalModelAverager,
)

RANKS, STEPS, WEIGHTS = 4, 24, 5


def consecutive_subgroups(group_size, group):
    """Stand in for dist.new_subgroups, which PyTorch 1 refuses to run without CUDA."""
    del group
    groups = [dist.new_group(list(range(first, first + group_size)))
              for first in range(0, RANKS, group_size)]
    return groups[dist.get_rank() // group_size], groups


def largest_difference(steps, first_count):
    weights = torch.nn.Parameter(steps[0][0].clone())
    optimizer = torch.optim.SGD([weights], lr=0.02, momentum=0.9)
    averager = HierarchicalModelAverager(OrderedDict([(2, 2), (6, 4)]), warmup_steps=0)
    averager.step = first_count
    differences = []
    for step in steps:
        simulated, at_units, at_zero = step[1], step[2:-1], step[-1]
        weights.grad = weights.detach() @ (at_units - at_zero) + at_zero
        optimizer.step()
        averager.average_parameters(optimizer.param_groups)
        differences.append(weights.detach() - simulated)
    return torch.stack(differences).abs().max().item()


def run_rank(rank, path):
    dist.init_process_group("gloo", store=dist.FileStore("store", RANKS), rank=rank,
                            world_size=RANKS)
    with open(path, encoding="utf-8") as lines:
        rows = [[float(word) for word in line.split()] for line in lines]
    steps = torch.tensor([row[2:] for row in rows if row[0] == rank], dtype=torch.float64)
    steps = steps.reshape(STEPS, WEIGHTS + 3, WEIGHTS)
    from_one, from_zero = largest_difference(steps, 1), largest_difference(steps, 0)
    print(f"rank {rank}: off by {from_one:.1e}; counting from 0, by {from_zero:.1e}")
    assert from_one < 1e-12 and from_zero > 1e-3
    dist.barrier()
    dist.destroy_process_group()


if __name__ == "__main__":
    os.environ["GLOO_SOCKET_IFNAME"] = "lo"
    if torch.__version__.startswith("1."):
        dist.new_subgroups = consecutive_subgroups
    torch.multiprocessing.start_processes(run_rank, (sys.argv[1],), RANKS, start_method="fork")
