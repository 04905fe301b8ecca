"""Lightning and FSDP2 on real ranks. These need PyTorch 2.6 or later."""
from launch import pcollsim, run_checks


def test_lightning(tmp_path):
    run_checks("on_ranks_lightning.py", 3, tmp_path)


def test_fsdp(tmp_path):
    run_checks("on_ranks_fsdp.py", 4, tmp_path)
    # The test's clock makes the own times exact, but does not show the wait for a straggler.
    answer = pcollsim("compare", "fsdp", "--platform=h100-ndr", cwd=tmp_path)
    assert "Fix rank 3" in answer and "attach(" not in answer
