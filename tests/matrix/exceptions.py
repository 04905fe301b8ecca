"""The only faults that the matrix accepts, each with the reason why the product is right.

Do not add an entry to make a test pass: mend the product, or let it give a notice.
"""
import re
from typing import NamedTuple

from rows import KINDS


class Excepted(NamedTuple):
    verdict: str  # Here and in the keys, a final * stands for any text.
    keys: str  # These paths or metrics are separated by blanks.
    reason: str
    kinds: str = ""  # If there are any, the job must have one of them.
    beside: str = ""  # This pattern must match the start of a "key=value" of the job.
    unless: str = ""  # This one must not.


WAITING = " ".join(kind.name for kind in KINDS if kind.waits)
GRADIENTS = ("gradients.file gradients.values gradients.freedom gradients.support gradients.skew "
             "gradients.clusters gradients.overlap gradients.drift gradients.movement")
SHARED_LINK = "A delayed flow can free a shared link for another one, also under SMPI."
TRAFFIC = "bytes_* messages*"
OF_PARTIAL_ROUNDS = "arrived_* fresh_mean fresh_share[fresh]"
OF_ONE_RANK_OR_STEP = "latency_mean_s[* latency_max_s[* idle_fraction[* lag_mean[*"
SAME_END = "A round ends at the same time on all ranks (machines.md)."
REPORTS = "Further ranks arrive while the arrivals are being reported (metrics.md)."
TIES = "Ranks that reach the limit arrive together, and ties can fall either way (machines.md)."

EXCEPTIONS = (
    Excepted("no row", "collective.kind platform.preset", "They are the other axis of the matrix."),
    Excepted("no row", "name workload.id", "They are labels."),
    Excepted("no row", "format", "It only selects the defaults of other keys."),
    Excepted("no row", "collective.policy platform.file platform.hostfile",
             "They hand the run to a user's program or to SimGrid."),
    Excepted("no row", "output.trace output.sample output.messages",
             "They choose the files from which the checks read."),

    Excepted("stated default changes the id",
             "collective.every workload.compute_parts platform.levels platform.ranks_per_node "
             "platform.ring_nodes platform.routers platform.scale platform.taper",
             "Released ids must stay. Reports pair such runs (analysis/report/plain_keys.c)."),

    Excepted("silent", "collective.payload", "Real values must not change any time."),
    Excepted("silent", "collective.late collective.result collective.sync_period "
             "collective.max_staleness", "No rank is late.", kinds=WAITING),
    Excepted("silent", "costs.progress", "No helper works while a rank computes.", kinds=WAITING),
    Excepted("silent", "collective.average", "Weights and gradients have the same size.",
             unless="train.model"),
    Excepted("silent", "collective.grace_from", "The first arrival is also enough.",
             kinds="solo majority"),
    Excepted("silent", "workload.skip_times", "No rank skips a step.", kinds=WAITING + " wagma"),
    Excepted("silent", "collective.in_place",
             "Its help exempts them, and the manual shares it between them and their baseline.",
             kinds="solo majority quorum backup-workers wagma"),
    Excepted("silent", "collective.in_place", "These kinds work in place anyway.",
             kinds="mpi dense topka topkdsa gtopk gaussiank oktopk"),
    Excepted("silent", "costs.scan costs.select",
             "The baseline shares the scenario of the sparse kinds, and selects nothing.",
             kinds="dense"),
    Excepted("silent", GRADIENTS, "The volume does not depend on the values.",
             beside="collective.kind=dense$|collective.sparse=topka"),
    Excepted("silent", "gradients.values", "The order of the magnitudes stays.", kinds="topka"),
    Excepted("silent", "placement platform.reduced_links platform.routing platform.taper",
             "The routes change, but so few ranks need not fill an uplink.",
             beside="platform.leaf_hosts"),

    Excepted("not monotone in size", "collective.bytes", "At 16 KiB, auto changes the schedule.",
             beside="collective.bytes=16384$"),
    Excepted("not monotone", "platform.reduced_links platform.reduced_names", SHARED_LINK,
             beside="platform.reduced=blue"),
    Excepted("faster by under 2 %", "platform.reduced_links platform.slow_host_names", SHARED_LINK,
             beside="platform.preset=ethernet-leaf-spine"),

    # Only the triples need the following entries.
    Excepted("faster by under 2 %", "barrier_steps costs.reduce costs.round", SHARED_LINK,
             beside="platform.preset=ethernet-leaf-spine"),
    Excepted("faster by under 2 %", "platform.background_share", SHARED_LINK,
             beside="platform.node_bandwidth"),
    Excepted("not monotone", "platform.message_delay", SHARED_LINK, beside="platform.reduced=blue"),
    Excepted("not monotone", "collective.density",
             "A lower density can need more corrections of the threshold, each with a scan.",
             kinds="gaussiank", beside="costs.scan"),
    Excepted("faster by under 2 %", "platform.reduced_links platform.reduced_names", SHARED_LINK,
             beside="platform.reduced=blue"),
    Excepted("not monotone", "collective.bytes", "At 16 KiB, auto changes the schedule.",
             kinds="mpi", beside="collective.bytes=16KB"),
    Excepted("not monotone", "workload.delay workload.compute",
             "Longer work makes the ranks drop more of it.", beside="workload.compute_limit"),
    Excepted("silent", "platform.paths platform.reduced_links",
             "The few messages miss the degraded cables, and fill no other.",
             kinds="parameter-server gtopk", beside="platform.rendering=minimal"),
    Excepted("silent", "collective.result", "The rounds are so slow that no rank falls behind.",
             beside="platform.reduced_to=0.001"),
    Excepted("silent", "workload.skip_times", "The run ends before a rank skips a step.",
             beside="train.target_loss"),
    Excepted("silent", "barrier_steps train.momentum", "The run ends after its first steps.",
             beside="train.target_loss"),
    Excepted("silent", "gradients.skew", "The elements fill all positions of their cluster.",
             beside="gradients.clusters"),
    Excepted("silent", "platform.link_bandwidth", "The limit of the node is as low.",
             beside="platform.node_bandwidth"),
    Excepted("silent", "collective.bucket_bytes platform.paths platform.background_spread",
             "The model's 51 elements fill neither a bucket nor a link.", beside="train.model"),
    Excepted("silent", "collective.in_place", "The copies of this preset take no time.",
             beside="costs.preset=fflib-daint"),
    Excepted("silent", "costs.preset", "On GPUs they pay only the cost that the job states.",
             kinds=WAITING, beside="costs.round"),
    Excepted("silent", "platform.ranks_per_node",
             "The file places the ranks, and only some schedules still read this key.",
             beside="placement=file"),

    # The following entries name metrics. Each reason ends with the page that states it.
    *(Excepted(f"{machine} lacks", TRAFFIC, "This machine has no messages (machines.md).")
      for machine in ("rounds", "rounds on a real network")),
    Excepted("rounds *", "lag_*", "All buckets have the lag of the last one (machines.md).",
             beside="collective.(buckets|bucket_bytes)"),
    Excepted("rounds on a real network changes", OF_ONE_RANK_OR_STEP, SAME_END),
    Excepted("rounds on a real network changes", "lag_*", SAME_END, kinds="pipe-sgd"),
    Excepted("rounds on a real network *", "arrived_*", REPORTS, kinds="quorum backup-workers"),
    Excepted("smpi changes", "*", "A server's congested link amplifies rounding (machines.md).",
             kinds="parameter-server", beside="platform.link_bandwidth"),
    Excepted("smpi changes", "*", "The servers' messages can tie (machines.md).",
             beside="collective.servers"),

    Excepted("bucketing *", TRAFFIC, "Each bucket has its own blocks (result-folder.md)."),
    Excepted("bucketing multiplies", "lost left_over skipped",
             "Each bucket counts as one (metrics.md)."),
    Excepted("bucketing changes", "active_sd",
             "Each bucket is a further value of the sample (result-folder.md)."),
    Excepted("bucketing *", "*", "The first bucket can start a round early (protocol.md).",
             kinds="solo majority quorum backup-workers", beside="collective.overlap=true"),
    Excepted("bucketing *", "*", TIES, kinds="majority quorum backup-workers",
             beside="workload.compute_limit"),

    Excepted("waiting for all adds", OF_PARTIAL_ROUNDS, "Sync has no partial round (metrics.md)."),
    Excepted("waiting for all changes", TRAFFIC, "Tokens and reports count (result-folder.md)."),
    Excepted("waiting for all changes", "copy_s", "It is 0 for partial kinds (result-folder.md).",
             beside="costs.copy_"),
    Excepted("waiting for all changes", "*", "Tokens and reports must be noticed (protocol.md).",
             beside="costs.notice"),
    Excepted("waiting for all *", "*", "Only blocking rounds end a run (scenario-keys.md).",
             beside="train.target_loss"),

    Excepted("the count on *", "arrived_*", REPORTS, kinds="quorum backup-workers",
             beside="costs.(call|notice|copy_in|select)"),
    Excepted("the count on built-in is wrong", "arrived_*", TIES, kinds="quorum backup-workers",
             beside="workload.compute_limit"),
    Excepted("the count on built-in is wrong", "arrived_p_value",
             "The closed form assumes distinct arrival times (metrics.md).",
             beside="workload.compute_limit"),
)


def matches(pattern, text):
    return text.startswith(pattern[:-1]) if pattern.endswith("*") else text == pattern


def covers(entry, outcome):
    def has(pattern):
        return any(re.match(pattern, f"{key}={value}") for key, value in outcome.job.items())

    return (matches(entry.verdict, outcome.verdict)
            and any(matches(key, outcome.key) for key in entry.keys.split())
            and (not entry.kinds or outcome.job["collective.kind"] in entry.kinds.split())
            and (not entry.beside or has(entry.beside))
            and not (entry.unless and has(entry.unless)))


def is_excepted(outcome):
    return any(covers(entry, outcome) for entry in EXCEPTIONS)
