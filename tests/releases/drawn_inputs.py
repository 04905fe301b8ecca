"""Draws the inputs for differences.py that a table of keys cannot give: traces, policies, logs
whose timers contain one another, profiles and recordings.

Each function writes its files into the working directory. It returns the topic of the case, its
commands and, for a log, its true own times.
"""
import os

import drawn_accounts
import measured_step
from importing import write
from recordings import draw_times, write_log, write_recording

POLICY = """#!/usr/bin/python3
import json, os, sys
from pcollsim.policy import Wait, serve

HERE = os.path.dirname(sys.argv[0])
LOG = "seen.{ending}"

def policy(past):
    if {writes}:
        with open(os.path.join(HERE, LOG), "w") as out:
            json.dump(len(past.calls), out)
    return Wait(arrivals=int(open(os.path.join(HERE, "arrivals.txt")).read()) if {reads} else 2)

serve(policy)
"""
QUICKLY = ["--rules", "solo,local-sgd", "--seeds", "1", "-o", "answer"]


def draw_trace(number, draw):
    """Ranks stall alone, together or never. The job may have more ranks than the trace."""
    ranks, stalls = draw.choice([2, 3, 4, 8]), draw.choice(["alone", "together", "never"])
    times = draw_times(ranks, 60, 0.1, draw.choice([0.02, 0.2]), 0.4 * (stalls != "never"),
                       draw.choice([0.05, 0.25]), number)
    if stalls == "together":
        times = [[(usual, row[0][1]) for usual, _ in row] for row in times]
    job_ranks, copies = draw.choice([ranks, 16, 24]), draw.choice(["", "", ", copies: shifted"])
    write("job.yaml", f"format: 2\nranks: {job_ranks}\nsteps: 60\n"
          "collective: {kind: solo, bytes: 64KiB, max_staleness: 4}\n"
          f"workload: {{compute: {{distribution: trace, file: {write_log('trace.csv', times)}"
          f"{copies}}}}}\n")
    extent = "as recorded" if job_ranks == ranks else "extended" + copies
    return f"stalls {stalls}, {extent}", [
        ("sweep", ["sweep", "job.yaml", "--vary=collective.kind=sync,solo", "-j1", "-o", "sweep"]),
        ("compare", ["compare", "trace.csv", f"--ranks={job_ranks}", "--platform=a100-hdr",
                     "--gradient=40MB", *QUICKLY])]


def draw_policy(number, draw):
    """The policy may write a log beside itself, and read a data file."""
    writes, reads = draw.random() < 0.5, draw.random() < 0.5
    os.chmod(write("policy.py", POLICY.format(writes=writes, reads=reads,
                                              ending=draw.choice(["json", "yaml", "log"]))), 0o755)
    write("arrivals.txt", f"{draw.randint(1, 4)}\n")
    write("job.yaml", f"format: 2\nranks: {draw.choice([4, 6])}\nsteps: 8\nseed: {number}\n"
          "collective: {kind: solo, bytes: 64KiB, policy: mine}\n"
          "workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.3}}\n")
    return "a policy" + " with a log" * writes + " with a data file" * reads, [
        *(("sweep", ["sweep", "job.yaml", "--policy=policy.py", f"--repeat={n}", "-j1", "-o",
                     "sweep"]) for n in (2, 3)),
        ("report of a sweep", ["report", "sweep", "--format", "wide", "-o", "sweep-wide.csv"])]


def draw_account(number, draw):
    log = drawn_accounts.draw_log(number)
    topic = "work: {}; communication: {}; step: {}".format(*log.form)
    return topic, [("import", ["workload", "import", log.path, "-o", "times.csv"])], log.truths[0]


def draw_measured(number, draw):
    """A job whose step is known, as a log, as profiles or as a recording on some hosts."""
    if number % 3:
        _, arguments = measured_step.draw_question(number)
        topic = arguments[0]
    else:
        hosts, topic = draw.choice([1, 2, 8]), "recording"
        arguments = [write_recording(topic, draw_times(8, 32, 0.1, 0.2, seed=number), 40_000_000,
                                     draw.choice([1e9, 1e10]), hosts=hosts),
                     *draw.choice([[], ["--platform=cray-xc"], ["--only-ranks=0-3"]])]
        topic += f" of {8 // hosts} ranks per host"
    options = [word.partition("=")[0] for word in map(str, arguments) if word.startswith("--")]
    return " ".join([topic, *options]), [
        ("compare", ["compare", *map(str, arguments), "--machine=rounds", *QUICKLY])]
