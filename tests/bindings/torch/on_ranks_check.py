"""Runs of the self-check on real ranks, some of them with a fault that it must find.

The stand-in cannot be removed again, so the runs on CPUs come first.
"""
import contextlib
import functools
import io
import itertools
import os
import re
import sys
import threading
from unittest import mock

import torch
import torch.distributed as dist

import stand_in_cuda
import stand_in_nccl
from pcoll_torch import devices, rounds
from pcoll_torch.check import __main__ as entry
from pcoll_torch.check import machines, runner, speed
from ranks import main

SMALL = ["--gradient", "64kB", "--step", "5ms", "--deadline", "10min"]
_runs = itertools.count()


@functools.cache
def leave_the_launch():
    """The self-check creates its own process group, from the variables that torchrun sets."""
    rank, ranks = dist.get_rank(), dist.get_world_size()
    dist.barrier()
    dist.destroy_process_group()
    os.environ.update(RANK=str(rank), MASTER_ADDR="127.0.0.1", MASTER_PORT="1")
    return rank, ranks


def run_check(*arguments, output=None):
    """Return the exit code and the report, which is empty on all ranks but the first."""
    rank, ranks = leave_the_launch()
    store, output = dist.FileStore(f"store-{next(_runs)}", -1), output or io.StringIO()
    with mock.patch.object(dist, "rendezvous", lambda url: iter([(store, rank, ranks)])), \
            mock.patch.multiple(speed, _STEPS=1, _LAYERS=2), mock.patch("gc.collect"), \
            contextlib.redirect_stdout(output):
        code = entry.main([*SMALL, *arguments])
    return code, output.getvalue()


def assert_report(outcome, code, *patterns):
    assert outcome[0] == code, outcome[1]
    if leave_the_launch()[0] > 0:
        assert outcome[1] == ""
        return
    for pattern in patterns:
        assert re.search(pattern, outcome[1], re.MULTILINE), f"{pattern}\n{outcome[1]}"


def passed(*stages):
    return [rf"^  {stage} +(ok|slow) " for stage in stages]


def check_it_passes_on_cpus():
    assert_report(
        run_check(), 0, "PyTorch " + re.escape(torch.__version__), "^3 ranks on 1 host: CPU",
        *passed("gradients", "bucket-views", "host-delay", "speed", "speed-loading", "departure"),
        "bfloat16 +(ok|skipped .*PyTorch 1.* has no bfloat16)",
        "device-delay +skipped .*CPU", "hsdp +skipped .*at least 4 ranks",
        r"^Peak memory of a rank: [\d.]+ [MG]B on the host$",
        "^Verdict for gloo: correct (and fast$|but slow: .)")


def check_it_finds_a_lost_late_gradient():
    deposit = rounds.Rounds._deposit

    def forget_earlier_gradients(self, *arguments):
        deposit(self, *arguments)
        self._earlier = None

    with mock.patch.object(rounds.Rounds, "_deposit", forget_earlier_gradients):
        assert_report(run_check("--stages", "gradients", "bucket-views"), 1,
                      "gradients +FAILED .*was applied 0 times", "bucket-views +FAILED",
                      r"^Verdict for gloo: NOT CORRECT.*gradients, bucket-views\)$")


def check_it_finds_a_recording_without_the_delay():
    with mock.patch.object(devices.Device, "seconds_between", lambda *marks: 0.0):
        assert_report(run_check("--stages", "host-delay"), 1,
                      "host-delay +FAILED .*sees 0 ms of a delay of 5 ms")


def check_slowness_does_not_change_the_exit_code():
    for ratio, verdict in [(0, "correct but slow: with 64 kB, a step"), (1e9, "correct and fast$")]:
        with mock.patch.object(speed, "_TOLERATED_RATIO", ratio):
            assert_report(run_check("--stages", "speed", "speed-loading"), 0,
                          f"^Verdict for gloo: {verdict}")
    assert_report(run_check("--stages", "device-delay"), 1, "nothing was checked")


@functools.cache
def stand_in():
    """Let the self-check take the stand-in for a GPU, and return its default stream."""
    stream = stand_in_cuda.install()
    stand_in_nccl.install()
    vars(torch.cuda).update(get_device_name=lambda device: "stand-in",
                            max_memory_allocated=lambda device: 5e6)
    torch.cuda.nccl.version = lambda: (2, 0, 0)
    dist.is_nccl_available = lambda: True
    dist.init_process_group = functools.partial(
        lambda real, backend, **options: real("gloo", **options), dist.init_process_group)
    machines.select = lambda kind: machines.Gpu(torch.device("cpu"))
    return stream


def check_it_passes_on_the_stand_in():
    stand_in()
    assert_report(
        run_check("--backend", "nccl"), 0, "stand-in, CUDA .*, NCCL 2.0.0", "5 MB of tensors",
        *passed("gradients", "bucket-views", "host-delay", "device-delay", "speed",
                "speed-loading", "departure"), "^Verdict for nccl: correct")
    assert_report(run_check("--stages", "gradients"), 0,
                  "^Verdict for gloo: correct in the stages that ran\nVerdict for nccl: correct")


def check_it_finds_a_removed_synchronization():
    stand_in().set_lazy(True)
    with mock.patch.object(devices._Cuda, "run_after", lambda self, mark: None):
        assert_report(run_check("--backend", "nccl", "--stages", "gradients"), 1,
                      "gradients +FAILED", "^Verdict for nccl: NOT CORRECT")
    stand_in().set_lazy(False)


def check_it_finds_a_failed_round_that_raises_nothing():
    def ignore_failure(real, substitute):
        def call(self):
            try:
                return real(self)
            except RuntimeError:
                return substitute(self)
        return call

    def zeros(self):
        return [torch.zeros(size, dtype=dtype) for size, dtype in self.layout]

    stand_in()
    with mock.patch.multiple(rounds.Rounds,
                             finish_step=ignore_failure(rounds.Rounds.finish_step, zeros),
                             close=ignore_failure(rounds.Rounds.close, lambda self: None)):
        assert_report(run_check("--backend", "nccl", "--stages", "departure"), 1,
                      "departure +FAILED .*silently")


def end_with(stage, *arguments):
    """Replace a stage. The self-check ends the process, so this is the last call of a launch."""
    with mock.patch.dict(runner.STAGES, speed=stage):
        run_check("--stages", "speed", *arguments, output=sys.stdout)


def hangs():
    end_with(lambda job, backend: threading.Event().wait(), "--deadline", "300ms")


def raises():
    end_with(lambda job, backend: 1 / 0 if job.rank == 1 else dist.barrier())


if __name__ == "__main__":
    main(globals())
