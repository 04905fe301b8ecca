#!/usr/bin/env python3
"""Times the copies of a gradient on all ranks of this node at once, and prints them as costs."""
import argparse
import multiprocessing
import os
import sys
import time
from multiprocessing.queues import SimpleQueue
from multiprocessing.synchronize import Barrier
from statistics import mean, median

REPETITIONS = 32
# A step's computation evicts the gradient from the caches, so the copies move through this much.
NODE_BYTES = 1 << 28


def measure(size: int, barrier: Barrier, results: "SimpleQueue[float]") -> None:
    slots = max(1, NODE_BYTES // (size * barrier.parties))
    source, target = (memoryview(bytearray(b"x") * (size * slots)) for _ in range(2))
    times = []
    for repetition in range(REPETITIONS):
        first = repetition % slots * size
        barrier.wait(timeout=600)
        start = time.perf_counter()
        target[first:first + size] = source[first:first + size]
        times.append(time.perf_counter() - start)
    results.put(median(times))


def warn_of_shared_processors(ranks: int) -> None:
    has_affinity = hasattr(os, "sched_getaffinity")
    processors = len(os.sched_getaffinity(0)) if has_affinity else os.cpu_count()
    if processors and processors < ranks:
        print(f"warning: {ranks} ranks share {processors} processor{'s' * (processors > 1)}, so "
              "the costs may be several times too high; give the script a processor for each "
              f"rank, as `srun -n 1 -c {ranks}` does", file=sys.stderr)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bytes", type=int, help="size of the gradient")
    parser.add_argument("ranks", type=int, help="ranks on a node")
    options = parser.parse_args()
    if min(options.bytes, options.ranks) < 1:
        parser.error("expected at least one byte and one rank")
    warn_of_shared_processors(options.ranks)
    barrier = multiprocessing.Barrier(options.ranks)
    results: "SimpleQueue[float]" = multiprocessing.SimpleQueue()
    ranks = [multiprocessing.Process(target=measure, args=(options.bytes, barrier, results))
             for _ in range(options.ranks)]
    for rank in ranks:
        rank.start()
    for rank in ranks:
        rank.join()
    if any(rank.exitcode for rank in ranks):
        raise SystemExit("a rank has failed, perhaps for lack of memory")
    cost = 1e9 * mean(results.get() for _ in ranks) / options.bytes
    print(f"copy_in: {cost:.3f}ns, copy_out: {cost:.3f}ns")


if __name__ == "__main__":
    main()
