"""Drawn logs with totals, nested timers, overlapped communication and unknown or random names.
None with a step or a collective may be misread, and every offer of a refusal must be accepted.
PCS_LOGS sets the number of logs, and PCS_FIRST_LOG the first seed."""
import collections
import os
import random
import unittest

from importing import ImportCase, find_offers, pcollsim, read_trace, write

LOGS = int(os.environ.get("PCS_LOGS", 100))
FIRST = int(os.environ.get("PCS_FIRST_LOG", 0))
# Two fifths of the logs have random names, for which several readings can remain.
REFUSED_SHARE_MAX, FIRST_OFFER_SHARE_MIN = 0.35, 0.9

# Each column is a choice of names, and a sum of the job's phases. `rest` is the work that the
# other columns of a form leave.
DATA = "data dataloader load", "data"
PASSES = [("forward fwd", "fwd"), ("backward bwd", "bwd")]
OPTIMIZER = "optimizer opt", "opt"
COMPUTE = "compute fwd_bwd"
WORK = {
    "none": [],
    "compute": [("compute", "rest")],
    "loading": [DATA, (COMPUTE, "rest - data")],
    "passes": [DATA, *PASSES, OPTIMIZER],
    "optimizer": [DATA, (COMPUTE, "fwd + bwd"), OPTIMIZER],
    "loading inside": [DATA, ("compute", "rest")],
    "optimizer inside": [DATA, *PASSES, OPTIMIZER, ("compute", "rest - data")],
    "passes inside": [DATA, *PASSES, (COMPUTE, "fwd + bwd"), OPTIMIZER],
    "total of work": [DATA, *PASSES, OPTIMIZER, ("update busy model t_all", "rest")],
}
PARTS = [("reduce_scatter", "blocked - gather"), ("all_gather", "gather")]
TOTAL, EXPOSED = ("comm comm_total allreduce", "blocked + hidden"), ("comm_exposed", "blocked")
OVERLAP = "overlap comm_overlap", "hidden"
COMMUNICATION = {
    "none": [],
    "one": [("comm allreduce grad_sync nccl", "blocked")],
    "in turn": PARTS,
    "total and parts": [("comm", "blocked"), *PARTS],
    "nested": [("comm", "blocked"), ("allreduce", "blocked - gather")],
    "exposed": [TOTAL, EXPOSED],
    "overlap": [TOTAL, OVERLAP],
    "exposed and overlap": [TOTAL, EXPOSED, OVERLAP],
}
STEP = {
    "none": [],
    "step": [("step iter_time batch_time total", "whole")],
    "total": [("update optimizer_step t_update", "own + blocked")],
}
EXTRA = [("compress quantize encode", "extra * 0.6"), ("decompress decode unpack", "extra * 0.4")]

Log = collections.namedtuple("Log", "form columns path truths")


def draw_rows(draw, has_extra, needs_varied_loading, shows_untimed):
    """The phases of each rank and step, in units of the usual time of both passes."""
    ranks, steps = draw.choice([3, 4, 4, 8, 8, 16]), draw.choice([30, 60, 100])
    slow, factor = draw.randrange(ranks), draw.choice([1, 1.3, 1.6])
    spread, level = draw.choice([0.03, 0.08, 0.15]), draw.choice([0, 0, 0.05])
    means = {"data": draw.choice([0.03, 0.1, 0.4]), "opt": draw.uniform(0.03, 0.15),
             "extra": has_extra * draw.uniform(0.1, 0.4), "hidden": draw.uniform(0.1, 0.5)}
    spreads = {name: draw.choice([0.02, 0.05, 0.2]) for name in means}
    if needs_varied_loading:  # Only the names could place a steady one, as the manual says.
        means["data"], spreads["data"] = 0.4, 0.2
    transfer, share = draw.choice([0.04, 0.15, 0.6]), draw.uniform(0.2, 0.6)
    hides_share, overhead = draw.random() < 0.5, draw.choice([0, 0, 0.002, 0.01])
    # The optimizer can follow the collective, so that the next one waits for it.
    is_late, stalls, before = draw.random() < 0.3, draw.random() < 0.2, [means["opt"]] * ranks
    untimed = draw.choice([0, 0, 0.02]) + shows_untimed * draw.choice([0, 0, 0.15])
    for step in range(steps):
        rows, common = [], draw.lognormvariate(0, level)
        for rank in range(ranks):
            passes = common * (factor if rank == slow else 1) * draw.lognormvariate(0, spread)
            row = {name: means[name] * draw.lognormvariate(0, spreads[name]) for name in means}
            row.update(rank=rank, step=step, fwd=passes / 3 * draw.lognormvariate(0, 0.02),
                       bwd=2 * passes / 3)
            row["hidden"] *= passes if hides_share else 1
            row["data"] += 2 * (stalls and draw.random() < 0.01)
            row["rest"] = row["data"] + row["fwd"] + row["bwd"] + row["opt"] + min(untimed, 0.02)
            row["own"] = row["rest"] + row["extra"] + max(untimed - 0.02, 0)
            rows.append(row)
        sent = transfer * draw.lognormvariate(0, 0.03)
        arrivals = [row["own"] + is_late * (opt - row["opt"]) for row, opt in zip(rows, before)]
        before = [row["opt"] for row in rows]
        for row, arrival in zip(rows, arrivals):
            blocked = max(arrivals) + sent - arrival
            yield {**row, "blocked": blocked, "gather": share * sent,
                   "whole": row["own"] + blocked + overhead}


def draw_log(seed):
    draw = random.Random(seed)
    form = ("none",) * 3
    while form.count("none") > 1:
        form = tuple(draw.choice(list(kinds)) for kinds in (WORK, COMMUNICATION, STEP))
    has_extra, random_share = draw.random() < 0.25, draw.choice([0, 0, 0, 0.3, 1])
    columns = WORK[form[0]] + COMMUNICATION[form[1]] + STEP[form[2]] + EXTRA * has_extra
    names = ["".join(draw.choices("jkqxz", k=6)) if draw.random() < random_share else
             draw.choice(choices.split()) for choices, _ in columns]
    if len(set(names)) < len(names):
        return draw_log(f"{seed} again")
    order = draw.sample(range(len(columns)), len(columns))
    sums = [compile(columns[i][1], "timer", "eval") for i in order]
    unit_ms = draw.choice([50, 300, 2000])
    noise_ms = unit_ms * draw.choice([0, 0, 1e-4, 1e-3, 3e-3])
    rows = list(draw_rows(draw, has_extra, form[0] == "loading inside" and "none" in form,
                          "none" not in form and random_share == 0))
    lines = [",".join(["rank,step", *(f"{names[i]}_ms" for i in order)])]
    lines += [",".join([f"{row['rank']},{row['step']}",
                        *(f"{abs(unit_ms * eval(each, {}, row) + draw.gauss(0, noise_ms)):.2f}"
                          for each in sums)]) for row in rows]
    # As the manual says, a steady collective with a random name can pass for work.
    is_unnamed = any(column[1] == "gather" and name != "all_gather"
                     for name, column in zip(names, columns))
    return Log((*form, "extra" * has_extra, random_share),
               {name: column[1] for name, column in zip(names, columns)},
               write("log.csv", "\n".join(lines) + "\n"),
               [{(row["rank"], row["step"]): (row["own"] + n * row["gather"]) * unit_ms / 1000
                 for row in rows} for n in range(1 + is_unnamed)])


def is_true(result, truth):
    """The times are right if their mean error is below 5 %, the least gain that compare advises."""
    times = read_trace(result.stdout)
    return times.keys() == truth.keys() and (
        sum(abs(times[key] - truth[key]) for key in truth) < 0.05 * sum(truth.values()))


def judge(log):
    """Returns the outcome, and the message that shows it."""
    result = pcollsim("workload", "import", log.path)
    if result.returncode == 0:
        outcomes = [outcome for outcome, truth in zip(["read", "read by names"], log.truths)
                    if is_true(result, truth)]
        return [*outcomes, "misread"][0], result.stderr
    offers = [pcollsim("workload", "import", log.path, *offer)
              for offer in find_offers(result.stderr)]
    if any(offer.returncode != 0 for offer in offers):
        return "offer refused", result.stderr
    is_offered = offers and is_true(offers[0], log.truths[0])
    return "offered" if is_offered else "not offered", result.stderr


class DrawnAccounts(ImportCase):
    def test_each_log_is_read_rightly_or_refused_with_the_right_option(self):
        counts = collections.Counter()
        for seed in range(FIRST, FIRST + LOGS):
            log = draw_log(seed)
            outcome, message = judge(log)
            counts[outcome] += 1
            with self.subTest(log.columns, seed=seed):
                self.assertNotIn(outcome, ["misread", "offer refused"], message)
        refused = counts["offered"] + counts["not offered"]
        print(dict(counts))
        self.assertLessEqual(refused, REFUSED_SHARE_MAX * LOGS)
        self.assertGreaterEqual(counts["offered"], FIRST_OFFER_SHARE_MIN * refused)

    def test_rare_logs_are_not_misread(self):
        for form, seeds in (("a total of work that is even by chance", [1000047]),
                            ("a short collective with a noisy timer", [1000740, 1002664]),
                            ("a noisy optimizer inside the compute time", [5002036, 5002624]),
                            ("an uneven step with the name of the optimizer", [1002289, 5001911])):
            for seed in seeds:
                with self.subTest(form, seed=seed):
                    outcome, message = judge(draw_log(seed))
                    self.assertNotIn(outcome, ["misread", "offer refused"], message)


if __name__ == "__main__":
    unittest.main()
