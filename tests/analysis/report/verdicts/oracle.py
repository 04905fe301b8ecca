"""An independent model of partial rounds with free messages, from docs/algorithms/protocol.md and
docs/reference/delay-models.md. Times have the shape (steps, runs, ranks)."""
import numpy as np


def seconds(text):
    return float(text.removesuffix("s"))


def draw_series(first, advance, steps):
    values = [first]
    while len(values) < steps:
        values.append(advance(values[-1]))
    return np.array(values)


def draw(model, shape, rng):
    """All times of the model must be written in seconds."""
    if isinstance(model, str):
        return np.full(shape, seconds(model))

    def time(name):
        return seconds(model[name])

    def inner(name="value", size=shape):
        return draw(model[name], size, rng)

    def pareto():
        tail = 1 - (time("low") / time("high")) ** model["shape"]
        return time("low") * (1 - tail * rng.random(shape)) ** (-1 / model["shape"])

    def markov():
        enter, leave = model["enter"], model["leave"]
        return inner() * draw_series(
            rng.random(shape[1:]) < enter / (enter + leave),
            lambda slow: rng.random(shape[1:]) < np.where(slow, 1 - leave, enter), shape[0])

    def correlated_lognormal():
        c = model["correlation"]
        z = draw_series(rng.normal(size=shape[1:]),
                        lambda z: c * z + (1 - c * c) ** 0.5 * rng.normal(size=shape[1:]), shape[0])
        return seconds(model["of"]["median"]) * np.exp(model["of"]["sigma"] * z)

    def shared():
        return inner("of", (*shape[:2], shape[2] // model["ranks"])).repeat(model["ranks"], 2)

    return {
        "lognormal": lambda: time("median") * rng.lognormal(0, model["sigma"], shape),
        "exponential": lambda: rng.exponential(time("mean"), shape),
        "gamma": lambda: rng.gamma(model["shape"], time("scale"), shape),
        "weibull": lambda: time("scale") * rng.weibull(model["shape"], shape),
        "bernoulli": lambda: inner() * (rng.random(shape) < model["probability"]),
        "slow-rank": lambda: inner() * (np.arange(shape[2]) == model["rank"]),
        "sum": lambda: sum(draw(term, shape, rng) for term in model["of"]),
        "pareto": pareto, "markov": markov, "correlated": correlated_lognormal, "shared": shared,
    }[model["distribution"]]()


def kth(values, k):
    return np.partition(values, k - 1, 1)[:, k - 1]


def start_of_round(rule, step, arrivals, rng):
    runs, ranks = arrivals.shape
    if rule["kind"] == "sync" or (step + 1) % rule.get("sync_period", np.inf) == 0:
        return arrivals.max(1)
    if rule["kind"] == "majority":
        return arrivals[np.arange(runs), rng.integers(ranks, size=runs)]
    return kth(arrivals, rule.get("arrivals", 1))


def keep_all(times, rule, rng):
    """Returns when each call returns, and the round that takes it. A gradient that is left over
    gets the number of a closing round."""
    steps, runs, ranks = times.shape
    arrive, back, take = np.empty_like(times), np.empty_like(times), np.empty_like(times)
    free, end = np.zeros((runs, ranks)), np.zeros(runs)
    bound = rule.get("max_staleness", steps)
    for t in range(steps):
        arrive[t] = free + times[t]
        take[t] = np.maximum(start_of_round(rule, t, arrive[t], rng), end)[:, None]
        if t >= bound:
            take[t] = np.maximum(take[t], arrive[t - bound])
        end = take[t].max(1)
        free = back[t] = np.maximum(arrive[t], end[:, None])
    taken = np.empty(times.shape, np.int32)
    for run, rank in np.ndindex(runs, ranks):
        taken[:, run, rank] = np.searchsorted(take[:, run, rank], arrive[:, run, rank])
    return back, np.maximum(taken, np.arange(steps)[:, None, None])


def backup_workers(times, k):
    """Returns the end of the last round. A rank has the times of its step, and k gradients count
    in each round."""
    busy, end = np.zeros(times.shape[1:]), np.zeros(times.shape[1])
    for step_times in times:
        arrivals = np.maximum(busy, end[:, None]) + step_times
        end = kth(arrivals, k)
        busy = np.where(busy < end[:, None], arrivals, busy)
    return end


def figures(times, rule, rng=None):
    """Returns the metrics of a report over the runs, without a warm-up."""
    steps, _, ranks = times.shape
    if rule["kind"] == "backup-workers":
        k = rule["arrivals"]
        return {"goodput": k * steps / backup_workers(times, k).mean(), "staleness_mean": 0}
    back, taken = keep_all(times, rule, rng)
    staleness = taken - np.arange(steps)[:, None, None]
    return {"goodput": ranks * steps / back[-1].max(1).mean(),
            "staleness_mean": staleness.mean((0, 2), where=taken < steps).mean(),
            "staleness_mean_flushed": staleness.mean()}
