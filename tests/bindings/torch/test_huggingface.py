"""Hugging Face's Trainer on real ranks. It needs a current PyTorch."""
from launch import run_checks


def test_huggingface(tmp_path):
    run_checks("on_ranks_huggingface.py", 2, tmp_path)
