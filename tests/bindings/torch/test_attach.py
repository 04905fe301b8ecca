"""attach() on real ranks. The checks are in on_ranks_attach.py and share one launch."""
from launch import run_checks


def test_four_ranks(tmp_path):
    run_checks("on_ranks_attach.py", 4, tmp_path)


def test_buffers(tmp_path):
    run_checks("on_ranks_buffers.py", 2, tmp_path)
