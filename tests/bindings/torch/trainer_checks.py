"""What the checks of both trainers share."""
import torch
import torch.distributed as dist

from ranks import WARMUP, Events, read_rows

HELD_STEP = WARMUP + 1


class Hold:
    """The last rank stays in one step until rank 0 has begun the third step after it.

    The others then wait for its gradient, which would be left over if they finished first.
    """

    def __init__(self):
        self.events = Events()

    def __call__(self, step):
        self.events.set(f"{dist.get_rank()}-{step}")
        last = dist.get_world_size() - 1
        if dist.get_rank() == last and step == HELD_STEP:
            self.events.wait(f"0-{HELD_STEP + 3}")
        if step == HELD_STEP + 4:
            self.events.wait(f"{last}-{HELD_STEP + 1}")


def assert_counted_once(counts, directory, steps):
    """Each gradient is a unit vector. It is applied once, unless the recording has it left over."""
    rank, ranks = dist.get_rank(), dist.get_world_size()
    rows = read_rows(directory, rank)
    expected = [-1] * WARMUP + [-(row["taken_round"] >= 0) for row in rows]
    assert len(expected) == steps
    assert torch.equal(counts.detach().view(steps, ranks)[:, rank], torch.tensor(expected).float())
    held = rows[HELD_STEP - WARMUP]
    assert rank < ranks - 1 or held["taken_round"] >= held["round"] + 3
