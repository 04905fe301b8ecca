"""replay() against the simulator's own training and against cases with a known answer."""
import collections
import csv
import math
import os
import subprocess
from pathlib import Path

import pytest
import torch

import pcoll_torch
from launch import pcollsim
from pcoll_torch.outcome import Match, Outcome, match_loss
from pcoll_torch.training import Trainer

RANKS, STEPS, RATE = 8, 48, 0.02
SCENARIO = """
format: 1
ranks: %d
steps: %d
barrier: false
platform: {model: flat}
train: {model: hyperplane, dimensions: 12, points: 256, eval_points: 64, batch: 32, rate: %g,
        momentum: 0.9}
collective: {type: float64, %s}
workload: {compute: {distribution: exponential, mean: 10ms}}
"""


class Hyperplane:
    """Runs a scenario, and offers its model and data in PyTorch."""

    def __init__(self, directory, collective):
        (directory / "scenario.yaml").write_text(SCENARIO % (RANKS, STEPS, RATE, collective))
        pcollsim("run", "scenario.yaml", "-o", "run", cwd=directory)
        with open(directory / "run/summary.csv") as file:
            self.summary = next(csv.DictReader(file))
        printer = Path(os.environ["PCS_BUILD"], "tests/bindings/torch/torch_print_train_set")
        rows = collections.defaultdict(list)
        for line in subprocess.check_output([printer, directory / "scenario.yaml"]).splitlines():
            label, *numbers = line.decode().split()
            rows[label].append([float(number) for number in numbers])
        self.data = {label: torch.tensor(row, dtype=torch.float64) for label, row in rows.items()}

    def make(self, steps):
        model = torch.nn.Linear(12, 1).double()
        torch.nn.utils.vector_to_parameters(self.data["weight"][:, 0].clone(), model.parameters())
        return model, torch.optim.SGD(model.parameters(), lr=RATE, momentum=0.9)

    @staticmethod
    def error(model, points):
        return (model(points[:, :-1]) - points[:, -1:]).square().mean()

    def loss(self, model, rank, step):
        numbers = self.data["batch"][step].long().view(RANKS, -1)[rank].flatten()
        return self.error(model, self.data["train"][numbers])

    def assert_matches(self, model):
        norm = torch.nn.utils.parameters_to_vector(model.parameters()).norm().item()
        loss = self.error(model, self.data["evaluate"]).item()
        print("difference in loss:", abs(loss - float(self.summary["loss_final"])))
        assert abs(loss - float(self.summary["loss_final"])) < 1e-12
        assert abs(norm - float(self.summary["weights_norm"])) < 1e-12


@pytest.mark.parametrize("collective", [
    "kind: sync, flush: false",
    "kind: solo",
    "kind: solo, flush: false",
    "kind: solo, max_staleness: 2, late: replace",
    "kind: majority, sync_period: 16, flush: false",
    "kind: quorum, arrivals: 75%, buckets: 3, overlap: true",
    "kind: quorum, arrivals: 50%, grace: 2ms, late: drop, flush: false",
])
def test_equals_the_simulator(tmp_path, collective):
    job = Hyperplane(tmp_path, f"{collective}, result: in-order")
    schedule = pcoll_torch.read_schedule(tmp_path / "run/steps.csv")
    for batched in (False, True):
        job.assert_matches(pcoll_torch.train(schedule, job.make, job.loss, batched=batched))


def test_local_sgd_equals_the_simulator(tmp_path):
    job = Hyperplane(tmp_path, "kind: local-sgd, every: 8")
    job.assert_matches(Trainer(job.make, job.loss, 0, None, False).local_sgd(RANKS, 8, STEPS))


# Each applied gradient moves this model by the same distance, and its loss is 1 / distance.
def make_walker(steps):
    model = torch.nn.Linear(1, 1, bias=False).double()
    torch.nn.init.zeros_(model.weight)
    return model, torch.optim.SGD(model.parameters(), lr=1)


def replay_walker(directory, make=make_walker, **options):
    options = {"steps": 40, "seeds": 2, "output": directory / "out", **options}
    return pcoll_torch.replay(directory, make, lambda model, rank, step: -model.weight.sum(),
                              lambda model: 1 / model.weight.item(), **options)


@pytest.fixture
def schedules(tmp_path):
    (tmp_path / "index.csv").write_text(
        "format,rule,ranks,steps,speedup,method,every,schedule,scenario\n"
        "1,sync,2,2,1,gradients,1,,\n"
        "1,solo late=drop,2,2,1.2,gradients,1,drop.csv,\n"
        "1,solo,2,2,1.25,gradients,1,late.csv,\n"
        "1,local-sgd,2,2,1.1,weights,8,,\n"
        "1,diloco,2,2,1.3,none,500,,\n")
    (tmp_path / "drop.csv").write_text("rank,step,taken_round\n0,0,0\n0,1,1\n1,0,-1\n1,1,1\n")
    (tmp_path / "late.csv").write_text("rank,step,taken_round\n0,0,0\n0,1,1\n1,0,1\n1,1,-2\n")
    return tmp_path


def test_reports_the_known_cost(schedules, capsys):
    state = torch.get_rng_state()
    dropping, late, local, unsupported = replay_walker(schedules)
    assert torch.equal(state, torch.get_rng_state())
    assert dropping.extra_steps.mean == pytest.approx(1 / 3)  # A quarter of the gradients is lost.
    assert dropping.net_gain.mean == pytest.approx(1.2 * 0.75 - 1)
    assert late.extra_steps.mean == pytest.approx(50 / 49.5 - 1)  # Only the last one is lost.
    assert local.net_gain.mean == pytest.approx(0.1)
    assert unsupported.net_gain is None
    table, bar = capsys.readouterr()
    assert "solo late=drop +20 % +33 % -10 % slower with every seed" in " ".join(table.split())
    assert "not replayed" in table and "small stand-in" in table and "100%" in bar
    with open(schedules / "out/replay.csv") as file:
        assert float(next(csv.DictReader(file))["net_gain_min"]) == pytest.approx(-0.1)
    assert "solo late=drop" in (schedules / "out/replay.svg").read_text()
    assert len(replay_walker(schedules, rules="sync, solo", seeds=1)) == 1  # replaces its files


def test_every_rule_sees_the_same_batches(schedules):
    def batches(schedule, seed):
        def loss(model, rank, step):
            drawn[rank, step] = torch.rand(1).item()
            return model.weight.sum()

        drawn = {}
        pcoll_torch.train(schedule, make_walker, loss, steps=6, seed=seed)
        return drawn

    sync = batches(pcoll_torch.Schedule.synchronous(2), 0)
    dropping = pcoll_torch.read_schedule(schedules / "drop.csv")
    assert len(set(sync.values())) == 12
    assert batches(dropping, 0).items() < sync.items()
    assert not batches(dropping, 1).items() & sync.items()


@pytest.mark.parametrize("loss, losses, match, bound, verdict", [
    (9, (4, 2, 1), Match.WORSE, "at most", "slower"),
    (0.5, (4, 2, 1), Match.BETTER, "at least", "faster"),
    (math.nan, (4, 2, 1), Match.DIVERGED, "at most", "diverged"),
    (2.05, (4, 2, 2.1), Match.PLATEAU, "", "cannot tell"),
    (1, (1, 1, 1), Match.PLATEAU, "", "cannot tell"),
    (0.99, (0.5, 0.8, 0.9), Match.PLATEAU, "", "cannot tell"),  # an accuracy instead of a loss
    (3, (4, 2, 2.1), Match.FOUND, "", "slower"),
    (2, (4, 2, math.inf), Match.NO_BASELINE, "", "cannot tell"),
])
def test_gives_no_figure_that_it_cannot_support(loss, losses, match, bound, verdict):
    trial = match_loss(loss, dict(zip((50, 100, 200), losses)), lambda steps: 200 / steps)
    outcome = Outcome("solo", 1.2, 120, [trial])
    assert (trial.match, outcome.gain_bound) == (match, bound)
    assert verdict in outcome.verdict
    assert (outcome.net_gain is None) == (verdict == "cannot tell")


@pytest.mark.parametrize("name, old, new, message", [
    ("index.csv", "1,solo,", "2,solo,", "index.csv:4: format '2'.*upgrade"),
    ("index.csv", "1.25", "nan", "index.csv:4: speedup"),
    ("index.csv", "diloco", "=1+1", "index.csv:6: rule"),
    ("index.csv", "late.csv", "gone.csv", "index.csv:4: schedule"),
    ("late.csv", "0,1,1", "0,1,0", "late.csv:3: taken_round '0'"),
    ("late.csv", "0,1,1", "0,0,1", "late.csv:3: .*only once"),
    ("late.csv", "0,1,1\n", "", "rank 0 has no row for step 1"),
    ("late.csv", "1,0,1\n1,1,-2\n", "", "found 1 ranks"),
    ("late.csv", "taken_round", "round", "late.csv:1: .*taken_round"),
])
def test_bad_files_are_refused(schedules, name, old, new, message):
    (schedules / name).write_text((schedules / name).read_text().replace(old, new))
    with pytest.raises(ValueError, match=message):
        replay_walker(schedules)


def test_a_spreadsheets_copy_reads_alike(schedules):
    clean, saved = schedules / "late.csv", schedules / "saved.csv"
    saved.write_bytes(clean.read_text().replace(",", ";").replace("\n", "\r\n").encode("utf-8-sig"))
    assert pcoll_torch.read_schedule(saved) == pcoll_torch.read_schedule(clean)


def test_bad_arguments_are_refused(schedules):
    shared = make_walker(0)
    with pytest.raises(ValueError, match="a new model in each call"):
        replay_walker(schedules, make=lambda steps: shared)
    with pytest.raises(ValueError, match="no schedule for rule 'majority'"):
        replay_walker(schedules, rules=["majority"])
    with pytest.raises(FileNotFoundError, match="--schedules"):
        replay_walker(schedules / "out")
    (schedules / "out/replay.csv").write_text("mine\n")
    with pytest.raises(FileExistsError):
        replay_walker(schedules)
    assert (schedules / "out/replay.csv").read_text() == "mine\n"
