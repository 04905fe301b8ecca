"""attach() on real ranks. The checks are in on_ranks_attach.py and share one launch."""
import pytest

from launch import assert_passed, launch, run_checks

SCRIPT = "on_ranks_attach.py"


def test_four_ranks(tmp_path):
    run_checks(SCRIPT, 4, tmp_path)


@pytest.mark.parametrize("ranks", [1, 5])
def test_other_sizes(tmp_path, ranks):
    code, output = launch(SCRIPT, ranks, tmp_path, "check_each_gradient_is_summed_once")
    assert_passed(output, "check_each_gradient_is_summed_once", ranks)
    assert code == 0, output
