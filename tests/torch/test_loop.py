"""The loop's other collectives, discarded gradients and close(), on real ranks."""
from launch import run_checks


def test_three_ranks(tmp_path):
    run_checks("on_ranks_loop.py", 3, tmp_path)
