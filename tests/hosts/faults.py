"""Inside bed.sh: `faults.py FAULT RULE` disturbs host 2, and each rank writes how it ended.

The job's own group has a timeout of a few seconds, and attach() is given none.
"""
import os
import signal
import socket
import subprocess
import sys
import time
from datetime import timedelta
from pathlib import Path

import job
import pcoll_torch

VICTIM, TIMEOUT_S, FAULTY_STEP, STEPS = 2, 6, 8, 36


def disturb(fault):
    if fault == "freeze":
        os.kill(os.getpid(), signal.SIGSTOP)
    elif fault == "cut":
        subprocess.run(["ip", "-n", "switch", "link", "set", f"port{VICTIM}", "nomaster"],
                       check=True)
    elif fault == "hang":
        time.sleep(1000)


def run_rank(rank, fault, rule):
    job.enter_host(rank)
    os.environ["GLOO_SOCKET_IFNAME"] = "eth0"
    job.join_job(rank, timeout=timedelta(seconds=TIMEOUT_S))
    model = job.make_model(40000)
    if fault == "loopback" and rank == VICTIM:
        del os.environ["GLOO_SOCKET_IFNAME"]
        socket.sethostname("localhost")
    try:
        pcoll_torch.attach(model, rule)
        for step in range(STEPS):
            if rank == VICTIM and step == FAULTY_STEP:
                disturb(fault)
            # The slow rank's steps are far shorter than the timeout, but its lag is longer.
            model(0.3 if fault == "slow" and rank == VICTIM else 0.01).backward()
        ending = "finished"
    except RuntimeError as error:
        ending = str(error)
    Path(f"rank-{rank}.txt").write_text(ending)


def main():
    fault, rule = sys.argv[1:]
    ranks = job.start_ranks(run_rank, fault, rule)
    for rank, process in enumerate(ranks):
        if rank != VICTIM or fault not in ("freeze", "hang"):
            process.join()
    ranks[VICTIM].kill()


if __name__ == "__main__":
    main()
