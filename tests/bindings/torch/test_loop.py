"""The loop's other collectives, discarded gradients and close(), on real ranks."""
from launch import pcollsim, run_checks


def test_three_ranks(tmp_path):
    run_checks("on_ranks_loop.py", 3, tmp_path)


def test_ordinary_loops(tmp_path):
    def compare(*arguments):
        """The test's clock stands still while a rank waits, so no network explains its steps."""
        answer = pcollsim("compare", *arguments, "--platform=h100-ndr", cwd=tmp_path)
        return " ".join(answer.split())

    run_checks("on_ranks_ordinary.py", 3, tmp_path)
    assert "broadcast_buffers=False, and record again" in compare("times")
    assert "another loop" in compare("times", "--measured", "real")
    for name in "again", "statistics":
        answer = compare(name, "--measured", "real")
        assert "pcoll_torch.attach(" in answer
        assert "another loop" not in answer and "record again" not in answer
