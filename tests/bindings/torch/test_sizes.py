"""attach() on a single rank, and on a number of ranks that is not a power of two."""
import pytest

from launch import assert_passed, launch

CHECK = "check_each_gradient_is_summed_once"


@pytest.mark.parametrize("ranks", [1, 5])
def test_gradients_are_conserved(tmp_path, ranks):
    code, output = launch("on_ranks_attach.py", ranks, tmp_path, CHECK)
    assert_passed(output, CHECK, ranks)
    assert code == 0, output
