"""Starts real ranks on loopback for a test. With PCS_TORCHRUN=1, torchrun starts them."""
import os
import re
import signal
import socket
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).parent
SOURCE = HERE.parents[1]
USES_TORCHRUN = bool(os.environ.get("PCS_TORCHRUN"))


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def checks_of(script):
    return re.findall(r"^def (check_\w+)", (HERE / script).read_text(), re.MULTILINE)


def torchrun(*arguments):
    return [sys.executable, "-m", "torch.distributed.run", "--master_addr=127.0.0.1",
            f"--master_port={free_port()}", *arguments]


def run_job(command, directory, **variables):
    """Return the exit code and the output of a command. A timeout ends all of its processes."""
    environment = dict(os.environ, GLOO_SOCKET_IFNAME="lo", OMP_NUM_THREADS="1",
                       PYTHONDONTWRITEBYTECODE="1", **variables)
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
