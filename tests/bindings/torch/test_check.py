"""The self-check. Most runs are in on_ranks_check.py and share one launch."""
import os
import re
import shlex
import sys

import pytest
import torch

from launch import SOURCE, USES_TORCHRUN, assert_passed, checks_of, launch, run_job, torchrun
from pcoll_torch.check import __main__ as entry

SCRIPT = "on_ranks_check.py"
IS_OLD = torch.__version__.startswith("1.")
# To save time, a current PyTorch repeats only these. It also runs the documented command.
CHECKS = checks_of(SCRIPT) if IS_OLD else ["check_it_finds_a_lost_late_gradient",
                                           "check_it_passes_on_the_stand_in",
                                           "check_it_finds_a_removed_synchronization"]
LAUNCHED = {"RANK": "0", "WORLD_SIZE": "2", "MASTER_ADDR": "127.0.0.1", "MASTER_PORT": "1"}
forks_ranks = pytest.mark.skipif(USES_TORCHRUN, reason="the ranks must be able to exit one by one")


@forks_ranks
def test_verdicts_and_the_deadline(tmp_path):
    code, output = launch(SCRIPT, 3, tmp_path, *CHECKS, "hangs")
    for check in CHECKS:
        assert_passed(output, check, 3)
    assert re.search("speed +FAILED +it hangs, or needs more than --deadline 0.3s", output), output
    assert "Verdict for gloo: NOT CORRECT" in output and "exit codes [1, 1, 1]" in output, output


@forks_ranks
@pytest.mark.skipif(not IS_OLD, reason="it does not depend on the version")
def test_an_exception_ends_all_ranks(tmp_path):
    code, output = launch(SCRIPT, 2, tmp_path, "raises")
    assert re.search("speed +FAILED +rank 1 raised ZeroDivisionError", output), output
    assert "Verdict for gloo: NOT CORRECT" in output and "exit codes [1, 1]" in output, output


@pytest.mark.parametrize("variables, arguments, message", [
    ({}, [], "start the check with torchrun"),
    ({**LAUNCHED, "WORLD_SIZE": "1"}, [], "start at least two"),
    (LAUNCHED, ["--device", "cuda"], "finds no GPU"),
    (LAUNCHED, ["--backend", "nccl"], "needs GPUs"),
    (LAUNCHED, ["--gradient", "1.4"], "such as 1.4GB"),
    (LAUNCHED, ["--gradient", "0MB"], "positive number"),
    (LAUNCHED, ["--step", "2GB"], "such as 200ms"),
    (LAUNCHED, ["--stages", "all"], "invalid choice"),
])
def test_bad_usage(monkeypatch, capsys, variables, arguments, message):
    monkeypatch.setattr(os, "environ", variables)
    monkeypatch.setattr(torch.cuda, "is_available", lambda: False)
    with pytest.raises(SystemExit) as ending:
        sys.exit(entry.main(arguments))
    assert ending.value.code == 2 and message in capsys.readouterr().err


@pytest.mark.skipif(IS_OLD, reason="this torchrun fails on Python 3.11, and there is no FSDP2")
def test_the_documented_command(tmp_path):
    try:
        torch.distributed.TCPStore("127.0.0.1", 0, 1, True)
    except RuntimeError as error:
        if "libuv" not in str(error):
            raise
        pytest.skip("torchrun needs libuv, which Debian 13's PyTorch lacks")
    manual = (SOURCE / "docs/training/gpus.md").read_text()
    words = shlex.split(re.search(r"^\$ torchrun (.*--device cpu.*)$", manual, re.MULTILINE)[1])
    code, output = run_job(torchrun(*words, "--deadline", "10min"), tmp_path)
    assert code == 0 and "Verdict for gloo: correct" in output, output
    assert re.findall(r"^  (\S+) +skipped", output, re.MULTILINE) == ["device-delay"], output
    assert re.search("hsdp +ok +2 replicas of 2 shards", output), output
