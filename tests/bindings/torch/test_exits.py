"""A job ends cleanly without help from its loop, and one rank's failure ends all ranks."""
import pytest

from launch import USES_TORCHRUN, assert_passed, launch

SCRIPT = "on_ranks_exits.py"


@pytest.mark.parametrize("ending", ["ends_while_a_rank_is_behind", "destroys_the_process_group"])
def test_success(tmp_path, ending):
    code, output = launch(SCRIPT, 4, tmp_path, ending)
    assert_passed(output, ending, 4)
    assert code == 0 and "Traceback" not in output, output


@pytest.mark.parametrize("ending, own_code", [
    ("raises", 1), ("calls_exit", 1), ("is_killed", -9),
    ("raises_within_a_message", 1), ("is_killed_within_a_message", -9)])
def test_failure(tmp_path, ending, own_code):
    code, output = launch(SCRIPT, 4, tmp_path, ending)
    assert code != 0 and f"passed {ending}" not in output and "Timeout (" not in output, output
    if not USES_TORCHRUN:  # torchrun terminates the surviving ranks itself.
        assert f"exit codes {[1, own_code, 1, 1]}" in output, output
        assert output.count("has failed") >= 3, output
    assert (tmp_path / "times/rank-1.csv").read_text().count("\n") >= 15
