"""Starts real ranks on loopback for a test. With PCS_TORCHRUN=1, torchrun starts them."""
import os
import re
import signal
import socket
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path

HERE = Path(__file__).parent
SOURCE = HERE.parents[2]
USES_TORCHRUN = bool(os.environ.get("PCS_TORCHRUN"))


@contextmanager
def reserved_port():
    """Keep Linux from assigning a port to another test while a job starts.

    The socket never listens, so PyTorch's store, which also sets SO_REUSEADDR, can use the port.
    """
    with socket.socket() as holder:
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        holder.bind(("127.0.0.1", 0))
        yield str(holder.getsockname()[1])


def checks_of(script):
    return re.findall(r"^def (check_\w+)", (HERE / script).read_text(), re.MULTILINE)


def torchrun(*arguments):
    return [sys.executable, "-m", "torch.distributed.run", "--master_addr=127.0.0.1", *arguments]


def run_job(command, directory, **variables):
    """Return the exit code and the output of a command. A timeout ends all of its processes."""
    with reserved_port() as port:  # Lightning reads MASTER_PORT, and torchrun PET_MASTER_PORT.
        environment = dict(os.environ, GLOO_SOCKET_IFNAME="lo", OMP_NUM_THREADS="1",
                           PYTHONDONTWRITEBYTECODE="1", MASTER_PORT=port, PET_MASTER_PORT=port,
                           **variables)
        with subprocess.Popen(command, cwd=directory, env=environment, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, start_new_session=True) as job:
            try:
                output, _ = job.communicate(timeout=800)
            except BaseException:
                os.killpg(job.pid, signal.SIGTERM)
                raise
    return job.returncode, output


def launch(script, ranks, directory, *checks):
    """Run the named functions of `script` on all ranks. Return the exit code and the output."""
    starter = torchrun(f"--nproc_per_node={ranks}") if USES_TORCHRUN else [sys.executable]
    return run_job([*starter, HERE / script, *checks], directory, WORLD_SIZE=str(ranks))


def assert_passed(output, check, ranks):
    assert output.count(f"passed {check}\n") == ranks, output


def run_checks(script, ranks, directory):
    """Run all checks of a script in one launch."""
    code, output = launch(script, ranks, directory, *checks_of(script))
    for check in checks_of(script):
        assert_passed(output, check, ranks)
    assert code == 0, output


def pcollsim(*arguments, cwd):
    result = subprocess.run([Path(os.environ["PCS_BUILD"], "pcollsim"), *arguments], cwd=cwd,
                            capture_output=True, text=True)
    assert result.returncode == 0, result.stderr
    return result.stdout
