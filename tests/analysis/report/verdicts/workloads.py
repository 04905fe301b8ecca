"""Workloads and rules that both pcollsim and oracle.py can run."""
from commands import lognormal


def model(name, **parameters):
    return {"distribution": name, **parameters}


def usual(sigma):
    return lognormal("0.1s", sigma)


def added(sigma, *delays):
    return model("sum", of=[usual(sigma), *delays])


def stalls(probability, value):
    return model("bernoulli", probability=probability, value=value)


# The thresholds of short-run were chosen on these, with 16 ranks.
TUNING = [
    usual(0.3),
    model("pareto", shape=1.5, low="0.05s", high="20s"),
    added(0.01, stalls(0.01, model("pareto", shape=1.5, low="0.1s", high="2s"))),
    added(0.01, stalls(0.001, "10s")),
    model("correlated", correlation=0.95, of=usual(0.3)),
    added(0.01, model("markov", enter=0.005, leave=0.05, value="0.2s")),
    added(0.1, model("slow-rank", rank=0, value="0.03s")),
]


def random_workloads(rng):
    """Returns one workload of each family."""
    def number(low, high):
        return float(f"{low * (high / low) ** rng.random():.3g}")

    def time(low, high):
        return f"{number(low, high)}s"

    return [
        usual(number(0.05, 0.8)),
        model("gamma", shape=number(1, 20), scale="0.02s"),
        added(0.05, model("weibull", shape=number(0.4, 1), scale=time(0.005, 0.05))),
        model("pareto", shape=number(1.3, 3), low="0.08s", high=time(1, 10)),
        added(0.05, stalls(number(0.003, 0.05), model("exponential", mean=time(0.1, 1)))),
        added(0.05, stalls(number(0.0005, 0.003), time(1, 6))),
        added(0.1, model("shared", ranks=4, of=stalls(number(0.005, 0.05), time(0.2, 2)))),
        model("correlated", correlation=number(0.6, 0.97), of=usual(number(0.1, 0.5))),
        added(0.03, model("markov", enter=number(0.002, 0.03), leave=number(0.04, 0.4),
                          value=time(0.05, 0.4))),
        added(number(0.05, 0.3), model("slow-rank", rank=1, value=time(0.01, 0.1))),
    ]


def rules(ranks):
    """The first is the baseline."""
    return [{"kind": "sync"}, {"kind": "solo", "sync_period": 16}, {"kind": "majority"},
            {"kind": "solo", "max_staleness": 4}, {"kind": "solo", "max_staleness": 16},
            {"kind": "quorum", "arrivals": 3 * ranks // 4},
            {"kind": "backup-workers", "arrivals": 7 * ranks // 8}]


def axis(collectives):
    return {"collective": [{**rule, "bytes": 64} for rule in collectives]}
