"""record() on real ranks, and its files on their way through pcollsim compare."""
from launch import launch, pcollsim, run_checks
from pcoll_torch.schedules import read_rules

SCRIPT = "on_ranks_record.py"


def test_three_ranks(tmp_path):
    run_checks(SCRIPT, 3, tmp_path)


def test_compare_reads_a_killed_job(tmp_path):
    code, output = launch(SCRIPT, 4, tmp_path, "record_a_rule_and_a_killed_job")
    assert code != 0 and "-9" in output, output
    assert "sync" in pcollsim("compare", "times", cwd=tmp_path)
    answer = pcollsim("compare", "times", "--measured", "real", "--schedules", "-o", "answer",
                      cwd=tmp_path)
    assert "real: quorum 75%" in answer
    half = next(rule for rule in read_rules(tmp_path / "answer") if rule.name == "quorum 50%")
    assert half.ranks == 4
    assert any(each.taken_round > each.step for row in half.schedule.computed for each in row)
