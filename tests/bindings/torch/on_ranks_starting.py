"""Checks of how attach() starts: its descriptors, its connections and the warning about GPUs."""
import os
import resource
import warnings
from types import SimpleNamespace
from unittest import mock

import pytest
import torch
import torch.distributed as dist

import pcoll_torch
from pcoll_torch import descriptors, devices
from pcoll_torch.adapters.ddp import DdpJob
from pcoll_torch.gate import Gate
from pcoll_torch.rounds import Patience, Rounds
from ranks import WARMUP, main, network, train, wrap


def soft_limit():
    return resource.getrlimit(resource.RLIMIT_NOFILE)[0]


def leave_room_for(count):
    """Set the soft limit to `count` more than the descriptors in use, and return it."""
    limit = len(os.listdir("/proc/self/fd")) + count
    resource.setrlimit(resource.RLIMIT_NOFILE,
                       (limit, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
    return limit


def check_attach_raises_the_limit_of_open_files():
    model = wrap(network())
    limit = leave_room_for(2)
    partial = pcoll_torch.attach(model, "solo")
    train(model, 5)
    assert len(os.listdir("/proc/self/fd")) > limit
    partial.close()


def check_close_restores_the_limit_only_if_that_is_safe():
    model = wrap(network())
    limit = leave_room_for(200)
    partial = pcoll_torch.attach(model, "solo")
    assert soft_limit() > limit
    partial.close()
    assert soft_limit() == limit

    reservation = descriptors.Reservation(10)
    files = [open(os.devnull) for _ in range(190)]
    reservation.release()
    assert soft_limit() > limit
    for file in files:
        file.close()

    reservation = descriptors.Reservation(100)
    own_limit = leave_room_for(500)
    reservation.release()
    assert soft_limit() == own_limit
    descriptors.Reservation(10)
    assert soft_limit() == own_limit


def check_a_low_hard_limit_is_named():
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    with pytest.warns(UserWarning, match="ulimit -Hn"):
        descriptors.Reservation(hard)
    assert soft_limit() == hard


def check_a_missing_peer_ends_the_connection_attempt():
    if dist.get_rank() == 0:
        with pytest.raises(RuntimeError, match="GLOO_SOCKET_IFNAME"):
            Rounds(Gate("solo", 0, 2, WARMUP), devices.Device(torch.device("cpu")), "alone",
                   "gloo", Patience(0.2, is_per_step=True), ["rank 0", "rank 1"])
    dist.barrier()


def check_the_warning_points_to_the_self_check():
    on_gpu = [SimpleNamespace(device=torch.device("cuda", 0))]
    with warnings.catch_warnings(), mock.patch.object(DdpJob, "parameters", lambda job: on_gpu):
        warnings.filterwarnings("error", module=__name__)  # It must name the caller's line.
        with pytest.raises(UserWarning, match="never run on a GPU.*python -m pcoll_torch.check"):
            pcoll_torch.attach(wrap(network()), "solo")


if __name__ == "__main__":
    main(globals())
