"""The CUDA path on a stand-in, and how attach() starts. Each script's checks share one launch."""
from launch import USES_TORCHRUN, assert_passed, checks_of, launch, run_checks


def test_stand_in(tmp_path):
    script = "on_ranks_gpu.py"
    kill = [] if USES_TORCHRUN else ["is_killed"]  # torchrun would terminate the survivors.
    code, output = launch(script, 3, tmp_path, *checks_of(script), *kill)
    for check in checks_of(script):
        assert_passed(output, check, 3)
    if kill:
        assert_passed(output, "is_killed", 2)
        assert "exit codes [0, 0, -9]" in output, output
    else:
        assert code == 0, output


def test_starting(tmp_path):
    run_checks("on_ranks_starting.py", 2, tmp_path)
