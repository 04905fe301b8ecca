"""Drawn logs of a job whose own times are known. None may be misread, few may be refused, and the
first option that a refusal offers must give the true times. PCS_LOGS sets the number of logs."""
import collections
import json
import os
import random
import unittest

from importing import ImportCase, find_offers, pcollsim, write

LOGS = int(os.environ.get("PCS_LOGS", 120))
REFUSED_SHARE_MAX = 0.08

CALLS = ["allreduce", "all_reduce", "AllReduce", "MPI_Allreduce", "ncclAllReduce", "MPI_Waitall"]
CALL_HEADINGS = ["collective", "op", "operation", "function", "name", "event", "call", "kernel",
                 "op_type", "coll", "api"]
JOB_HEADINGS = ["collective", "algo", "algorithm", "method", "strategy", "backend", "comm", "op",
                "api"]
PHASE_HEADINGS = ["phase", "op", "name", "event", "function", "section", "region", "metric"]
PLAIN = ["duration_ms", "time_ms", "elapsed_ms", "latency_ms", "dur_ms", "ms"]
VAGUE = ["call_ms", "gpu_ms", "cuda_ms", "wall_ms", "cpu_ms", "host_ms", "device_ms", "self_ms",
         "exec_time_ms", "total_ms"]
WORK = ["compute_ms", "work_ms", "calc_ms", "fwd_bwd_ms", "solve_ms", "model_ms", "train_ms",
        "step_ms"]
OWN = ["--times-are-compute"]

# `rows` gives the cells of each row of a step, and `other` the columns of a second file.
Form = collections.namedtuple("Form", "header rows options other", defaults=([], {}))
Step = collections.namedtuple("Step", "rank number own wait")


def job_label(draw, call):
    time = draw.choice(PLAIN + VAGUE[1:5] + 2 * WORK)
    label = draw.choice(CALLS[:4] + ["nccl", "ring"])
    return Form([draw.choice(JOB_HEADINGS), time], lambda s: [[label, s.own]],
                draw.choice([[], [], [], ["--column", time], OWN]))


def calls_only(draw, call):
    broadcasts = draw.random() < 0.25
    return Form([draw.choice(CALL_HEADINGS), draw.choice(2 * PLAIN + VAGUE + ["comm_ms"])],
                lambda s: [[call, s.wait], *[["MPI_Bcast", 0.4]] * (broadcasts > s.number % 10)])


def phases(draw, call):
    header = [draw.choice(PHASE_HEADINGS), draw.choice(2 * PLAIN + VAGUE)]
    parts = draw.choice([{"compute": 1}, {"forward": 0.25, "backward": 0.75}, {"solve": 1},
                         {"data": 0.125, "forward": 0.25, "backward": 0.625}])
    options = [[], [], [], ["--column", "+".join(parts)], ["--column", header[1]], OWN]
    return Form(header, lambda s: [*([name, s.own * share] for name, share in parts.items()),
                                   [call, s.wait]], draw.choice(options))


def occasional_label(draw, call):
    time, idle = draw.choice(PLAIN + WORK), draw.choice(["none", "", "local", "skip"])
    period = draw.choice([2, 4, 8])
    return Form([draw.choice(["collective", "op", "sync", "comm", "event"]), time],
                lambda s: [[idle if (s.number + 1) % period else call, s.own]],
                draw.choice([[], [], [], ["--column", time], OWN]))


def file_calls(draw, call):
    name, idle = draw.choice(["MPI_File_write", "MPI_File_write_at_all"]), draw.choice(["", 0])
    return draw.choice([
        Form(["compute_ms", "MPI_Allreduce_ms", name + "_ms"],
             lambda s: [[s.own, s.wait, 300 + s.rank if s.number % 10 == 9 else idle]]),
        Form([draw.choice(["phase", "function", "event"]), draw.choice(PLAIN)],
             lambda s: [["compute", s.own], [call, s.wait],
                        *[[name, 300]] * (s.number % 10 == 9)])])


def two_files(draw, call):
    calls = [draw.choice(CALL_HEADINGS[:7]), draw.choice(2 * PLAIN + VAGUE + ["comm_ms"])]
    work = [draw.choice(JOB_HEADINGS), draw.choice(WORK[:7])]
    header, cell, other = draw.choice([
        *[(calls, lambda s: s.wait, {"step_ms": lambda s: round(s.own + s.wait, 3)})] * 2,
        (calls, lambda s: s.wait, {"compute_ms": lambda s: s.own}),
        (work, lambda s: s.own * 0.875, {"data_ms": lambda s: s.own / 8}),
        (work, lambda s: s.own, {"loss": lambda s: 1 / (2 + s.number)})])
    return Form(header, lambda s: [[call, cell(s)]], draw.choice([[], [], [], OWN]), other)


FAMILIES = [job_label, calls_only, phases, occasional_label, file_calls, two_files]


def draw_steps(draw):
    ranks = draw.choice([4, 6, 8])
    slow, factor = draw.randrange(ranks), draw.choice([1, 1.3, 1.6])
    for number in range(draw.choice([40, 60])):
        owns = [round(90 * (factor if rank == slow else 1) * draw.lognormvariate(0, 0.1), 3)
                for rank in range(ranks)]
        yield from (Step(rank, number, own, round(max(owns) + 3 - own, 3))
                    for rank, own in enumerate(owns))


def write_files(draw, form, steps):
    name = draw.choice(["log.csv", "log.csv", "log.jsonl", "rank{}.csv"])
    has_steps, files = draw.random() < 0.75, collections.defaultdict(list)
    for step in steps:
        path = name.format(step.rank)
        keys = {} if path != name else {"rank": step.rank}
        keys.update({"step": step.number} if has_steps else {})
        files[path] += [{**keys, **dict(zip(form.header, row))} for row in form.rows(step)]
        for column, cell in form.other.items():
            files["loop-" + path].append({**keys, column: cell(step)})
    for path, records in files.items():
        lines = (map(json.dumps, records) if path.endswith("jsonl") else
                 [",".join(records[0]), *(",".join(map(str, r.values())) for r in records)])
        write(path, "\n".join(lines) + "\n")
    return list(files)


class DrawnLogs(ImportCase):
    def test_each_log_is_read_rightly_or_refused_with_the_right_option(self):
        refused = 0
        for seed in range(LOGS):
            draw, family = random.Random(seed), FAMILIES[seed % len(FAMILIES)]
            steps, form = list(draw_steps(draw)), family(draw, draw.choice(CALLS))
            command = ["workload", "import", *write_files(draw, form, steps), *form.options]
            with self.subTest(family.__name__, seed=seed, header=form.header, options=form.options):
                result = pcollsim(*command)
                if family is calls_only:
                    self.assertEqual(result.returncode, 2, result.stderr)
                    continue
                if result.returncode == 2:
                    refused += 1
                    result = pcollsim(*command, *find_offers(result.stderr)[0])
                self.check_times(result, {(s.rank, s.number): s.own / 1000 for s in steps}, 1e-5)
        self.assertLessEqual(refused, REFUSED_SHARE_MAX * LOGS)


if __name__ == "__main__":
    unittest.main()
