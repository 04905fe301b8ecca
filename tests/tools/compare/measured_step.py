"""compare gives a gain only from a simulation that takes the measured step. The drawn jobs are
simulated independently. PCS_JOBS sets their number."""
import json
import os
import random
import re
import statistics
import unittest
from pathlib import Path

from recordings import Case, draw_times, write_recording

JOBS = int(os.environ.get("PCS_JOBS", 48))
TOLERANCE, DECLINED_SHARE_MAX = 0.05, 0.03
QUICKLY = "--rules", "local-sgd", "--seeds", 1, "--machine", "rounds"
LOCAL_STEPS = 8


class Job:
    """A step is a forward pass, a backward pass twice as long, and the allreduces of the buckets.
    These run beside the backward pass if the job overlaps, and otherwise block after it."""

    def __init__(self, ranks, usual_s, sigma, transfer_s, buckets, overlaps, size, seed=1):
        self.ranks, self.transfer_s, self.size = ranks, transfer_s, size
        self.buckets, self.overlaps = buckets, overlaps
        self.owns = [[own for own, _ in row]
                     for row in draw_times(ranks, 17, usual_s, sigma, seed=seed)]
        self.steps = [self.reduce(row)[-1] for row in self.owns]
        self.step_s = statistics.fmean(self.steps[1:])

    def ready(self, own, bucket):
        return own / 3 * (1 + 2 * (bucket + 1) / self.buckets) if self.overlaps else own

    def reduce(self, owns):
        """Returns when the allreduce of each bucket ends, from the beginning of the step."""
        ends = [0]
        for bucket in range(self.buckets):
            start = max(ends[-1], self.ready(max(owns), bucket))
            ends.append(start + self.transfer_s / self.buckets)
        return ends[1:]

    def write_log(self):
        Path("log.csv").write_text("rank,step,compute_s,comm_s,step_s\n" + "".join(
            f"{rank},{step},{own},{self.steps[step] - own},{self.steps[step]}\n"
            for step in range(1, len(self.steps)) for rank, own in enumerate(self.owns[step])))
        return "log.csv"

    def events(self, rank, has_shapes):
        """Yields the name, start, end and arguments of what gloo's profile of a rank holds."""
        shapes = {"Input Dims": [[self.size // 4 // self.buckets]], "Input type": ["float"]}
        for step, owns in enumerate(self.owns):
            begin, own, ends = 1 + sum(self.steps[:step]), owns[rank], self.reduce(owns)
            yield f"ProfilerStep#{step}", begin, begin + ends[-1], {}
            yield ("autograd::engine::evaluate_function: AddmmBackward0", begin + own / 3,
                   begin + own + (1e-6 if self.overlaps else -1e-6), {})
            for bucket, end in enumerate(ends):
                is_blocked = bucket > 0 and not self.overlaps
                start = ends[bucket - 1] if is_blocked else self.ready(own, bucket)
                yield "gloo:all_reduce", begin + start, begin + end, shapes if has_shapes else {}

    def write_profiles(self, has_shapes, ranks=None):
        Path("profiles").mkdir(exist_ok=True)
        for file in Path("profiles").iterdir():
            file.unlink()
        for rank in range(ranks or self.ranks):
            events = [{"ph": "X", "cat": "user_annotation", "name": name, "ts": 1e6 * start,
                       "dur": 1e6 * (end - start), "args": arguments}
                      for name, start, end, arguments in self.events(rank, has_shapes)]
            Path(f"profiles/rank{rank}.json").write_text(json.dumps(
                {"distributedInfo": {"rank": rank, "world_size": self.ranks},
                 "traceEvents": events}))
        return "profiles"


def draw_question(seed):
    """Returns a job, and the arguments for compare. Its links carry 0.1 to 100 GB/s."""
    draw = random.Random(seed)
    usual_s, share = 0.003 * 5000 ** draw.random(), 0.01 * 60 ** draw.random()
    transfer_s = usual_s * share / (1 - share)
    job = Job(draw.choice([2, 4, 4, 8, 16, 64]), usual_s, draw.choice([0.02, 0.1, 0.3]), transfer_s,
              draw.choice([1, 4, 14]), draw.random() < 0.5,
              int(transfer_s * 1e8 * 1000 ** draw.random()), seed)
    files = job.write_profiles(draw.random() < 0.5) if seed % 2 else job.write_log()
    return job, [files, *draw.choice([[], ["--gradient", job.size]]),
                 *draw.choice([[], [], ["--no-overlap"], ["--buckets", job.buckets]])]


class Reproduced(Case):
    def assert_step(self, step_s, tolerance=TOLERANCE):
        self.assert_near(self.figure("sync", "step_s"), step_s, tolerance)

    def test_drawn_jobs(self):
        declined = []
        for seed in range(JOBS):
            job, arguments = draw_question(seed)
            with self.subTest(seed=seed, arguments=arguments):
                try:
                    self.compare(*arguments, *QUICKLY)
                except AssertionError:
                    declined.append((seed, self.decline(*arguments, *QUICKLY)))
                    continue
                self.assert_step(job.step_s)
        print(f"{JOBS} jobs: {len(declined)} declined")
        self.assertLessEqual(len(declined), DECLINED_SHARE_MAX * JOBS, declined)

    def test_a_profile_shows_its_overlap(self):
        for overlaps in False, True:
            job = Job(4, 0.45, 0.1, 0.3, 4, overlaps, 40_000_000)
            for has_shapes in False, True:
                for options in [], ["--gradient", "40MB"], ["--buckets", 4 if overlaps else 1]:
                    with self.subTest(overlaps=overlaps, has_shapes=has_shapes, options=options):
                        self.compare(job.write_profiles(has_shapes), *options, *QUICKLY)
                        self.assert_step(job.step_s, 0.01)
                        self.assertNotIn("whether the allreduce overlaps", self.text)
                        self.assert_near(re.search(r"fitted (\S+) ms", self.text)[1], 300, 0.03)
                        self.assert_near(self.figure("local-sgd", "communication_s"),
                                         0.3 / LOCAL_STEPS, 0.03)

    def test_a_profile_without_shapes_tells_no_sizes(self):
        files = Job(4, 0.45, 0.1, 0.3, 4, True, 40_000_000).write_profiles(False)
        self.compare(files, *QUICKLY)
        self.assertIn("400 MB (assumed)", self.text)
        self.assertIn("4 buckets\n", self.errors)
        self.assertIn("no sizes", self.refused("workload", "import", files, "--layers", "out.csv"))

    def test_a_part_of_the_ranks_has_the_network_of_all(self):
        job = Job(8, 0.45, 0.1, 0.3, 4, False, 40_000_000)
        self.compare(job.write_profiles(True), "--only-ranks", "0-3", *QUICKLY)
        self.assert_near(self.figure("sync", "communication_s"), 0.3, 0.01)
        stages = job.write_log(), "--no-overlap", "--micro-batches", 4, *QUICKLY
        self.compare(*stages, "--layout", "dp=4,pp=2")
        self.assert_step(job.step_s, 0.01)
        transfer_s = self.figure("sync", "communication_s")
        self.compare(*stages, "--layout", "dp=2,pp=2", "--only-ranks", "0-3")
        self.assert_near(self.figure("sync", "communication_s"), transfer_s, 0.01)

    def test_the_profiles_of_some_ranks_show_the_step_too(self):
        job = Job(8, 0.45, 0.1, 0.3, 4, False, 40_000_000)
        for options in [], ["--ranks", 8]:
            self.compare(job.write_profiles(True, ranks=4), *options, *QUICKLY)
            self.assert_step(job.step_s, 0.01)
            self.assertIn("Profile all ranks", self.text)

    def test_a_recording_keeps_its_buckets_for_a_similar_gradient(self):
        write_recording("times", draw_times(4, 32, 0.5, 0.1), 40_000_000, 1e8, hosts=1)
        self.compare("times", *QUICKLY)
        step_s = self.figure("sync", "step_s")
        self.compare("times", "--gradient", "41MB", *QUICKLY)
        self.assert_step(step_s, 0.01)


class Declined(Case):
    def test_options_that_contradict_the_step(self):
        job = Job(8, 0.1, 0.1, 0.002, 1, False, 40_000_000)
        for files in job.write_log(), job.write_profiles(False):
            for options in (["--gradient", "1000GB"], ["--gradient", "1000GB", "--ranks", 16],
                            ["--layout", "dp=4,pp=2", "--micro-batches", 1],
                            ["--layout", "dp=2,pp=2", "--micro-batches", 1, "--only-ranks", "0-3"]):
                with self.subTest(files=files, options=options):
                    self.assertRegex(self.decline(files, *options, "--schedules"),
                                     f"real step took {job.step_s:.3g} s, but a simulated one")
                    self.compare(files, *options, "--platform", "h100-ndr", *QUICKLY)
                    self.assertIn("Note: A real step took", self.text)

    def test_a_recording_that_overlaps_is_not_reproduced_without(self):
        write_recording("times", draw_times(4, 32, 0.5, 0.1), 40_000_000, 2e8)
        self.assertIn("A real step took", self.decline("times", "--no-overlap"))


if __name__ == "__main__":
    unittest.main()
