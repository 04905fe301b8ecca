"""Profiles and timelines of jobs whose own times are known."""
import json
import statistics
import unittest

from importing import DATA, ImportCase, pcollsim, read_trace, write

RANKS = range(4)
GROUPS = {"all": [[0, 1, 2, 3]], "inner": [[0, 1], [2, 3]], "outer": [[0, 2], [1, 3]]}
BUCKET = 25_000_000
OPTIMIZER_US = 2000


def own_us(rank, step):
    return 100_000 + 50_000 * (rank == 3) + 1000 * ((rank + 3 * step) % 5)


TRUTH = {(rank, step): own_us(rank, step + 1) / 1e6 for rank in RANKS for step in range(4)}


class GpuJob:
    """Four GPUs with a compute stream and one stream per process group. The host runs ahead."""

    def __init__(self, *traits):
        self.traits = set(traits)
        self.events = [[] for _ in RANKS]
        self.streams = {name: [0] * 4 for name in ("compute", *GROUPS)}
        self.host = self.step_start = 1000
        self.correlation = self.profiler_steps = 0

    def add(self, ranks, category, name, start, length, args=None):
        for rank in ranks:
            self.events[rank].append({"ph": "X", "cat": category, "name": name, "dur": length,
                                      "ts": start + 3e6 * rank, "args": args or {}})

    def launch(self, name="cudaLaunchKernel"):
        self.host += 2
        if "graph" not in self.traits or name == "cudaGraphLaunch":
            self.correlation += 1
            self.add(RANKS, "cuda_runtime", name, self.host, 1, {"correlation": self.correlation})
        return {"correlation": self.correlation}

    def compute(self, lengths):
        args = self.launch()
        for rank, length in enumerate(lengths):
            start = max(self.streams["compute"][rank], self.host)
            self.add([rank], "kernel", "gemm", start, length, args)
            self.streams["compute"][rank] = start + length

    def reduce(self, kind, group, elements=BUCKET, after="compute"):
        args = self.launch()
        name = "ncclDevKernel_" + ("Generic_4" if "amd" in self.traits else kind)
        if "annotated" in self.traits:
            self.add(RANKS, "user_annotation", "nccl:all_reduce", self.host - 1, 2,
                     {"Input Dims": [[elements]], "Input type": ["c10::Half"]})
        for members in GROUPS[group]:
            if "old" not in self.traits:
                args = args | {"Collective name": kind.lower(), "In msg nelems": elements,
                               "dtype": "BFloat16" if "bf16" in self.traits else "Float",
                               "Group size": len(members), "Process Group Name": group,
                               "Process Group Ranks": str(members)}
            starts = {r: max(self.streams[after][r], self.streams[group][r]) for r in members}
            end = max(starts.values()) + 5 + (3000 if elements > BUCKET / 4 else 0)
            for rank, start in starts.items():
                self.add([rank], "kernel", name, start, end - start, args)
                self.streams[group][rank] = end

    def wait(self, *groups):
        self.streams["compute"] = [max(self.streams[name][rank] for name in ("compute", *groups))
                                   for rank in RANKS]

    def reduce_bucket(self):
        if "gather" in self.traits:
            self.reduce("Gather", "all")
            self.reduce("Scatter", "all")
        elif "sequence" in self.traits:
            self.reduce("ReduceScatter", "inner", 4_000_000)
            self.wait("inner")
            self.reduce("AllReduce", "outer")
        elif "hybrid" in self.traits:
            self.reduce("ReduceScatter", "inner")
            self.reduce("AllReduce", "outer", BUCKET // 2, after="inner")
        else:
            self.reduce("ReduceScatter" if "fsdp" in self.traits else "AllReduce", "all")

    def end_profiler_step(self):
        self.host += 2
        self.add(RANKS, "user_annotation", f"ProfilerStep#{self.profiler_steps}", self.step_start,
                 self.host - self.step_start)
        self.step_start = self.host
        self.profiler_steps += 1

    def run_step(self, step, buckets):
        passes = 3 if self.traits & {"accumulate", "no_sync"} else 1
        if "graph" in self.traits:
            self.launch("cudaGraphLaunch")
        for i in range(passes):
            is_local = "no_sync" in self.traits and i < passes - 1
            for _ in range(buckets):
                self.compute([(own_us(r, step) - OPTIMIZER_US) / buckets / passes for r in RANKS])
                if not is_local:
                    self.reduce_bucket()
            self.wait(*GROUPS)
            if is_local:
                self.end_profiler_step()
        optimizer = "ZeroRedundancyOptimizer" if "zero" in self.traits else "SGD"
        self.add(RANKS, "user_annotation", f"Optimizer.step#{optimizer}.step", self.host + 1, 2)
        self.compute([OPTIMIZER_US] * 4)
        if "loss" in self.traits:
            self.reduce("AllReduce", "all", 1)
            self.wait("all")
        if "norm" in self.traits:
            self.reduce("AllReduce", "inner", 1)
            self.wait("inner")
        if "logs" in self.traits and step % 2 == 1:
            if "stacks" in self.traits:
                for depth, name in enumerate(["train.py(7): main", "train.py(41): log",
                                              "torch/distributed/c10d_logger.py(78): wrapper"]):
                    self.add(RANKS, "python_function", name, self.host + depth / 2, 4 - depth)
            self.reduce("AllGather", "outer" if "hybrid" in self.traits else "all", 1)
        self.end_profiler_step()

    def write(self, steps=5, buckets=4):
        for step in range(steps):
            self.run_step(step, buckets)
        directory = "-".join(["job", *sorted(self.traits)])
        for rank in RANKS:
            write(f"{directory}/{rank}.json", "\n  " + json.dumps(
                {"distributedInfo": {"rank": rank, "world_size": 4},
                 "traceEvents": self.events[rank][::-1]}))
        return directory


def horovod(reductions):
    """Each reduction is a tensor, its shape or None, and the ranks' delays in microseconds."""
    events, now = [], 1
    for tensor, shape, delays in reductions:
        end = max(delays) + 100
        phases = [("B", "NEGOTIATE_ALLREDUCE", min(delays)),
                  *(("X", str(rank), delay) for rank, delay in enumerate(delays)),
                  ("E", "", max(delays)), ("B", "ALLREDUCE", max(delays)), ("E", "", end)]
        events += [{"ph": ph, "name": name, "ts": now + at, "pid": tensor}
                   for ph, name, at in phases]
        if shape:
            events[-1]["args"] = {"dtype": "float16", "shape": shape}
        now += end
    return write("timeline.json", json.dumps(events))


class Profiles(ImportCase):
    def test_kinds_of_jobs(self):
        for traits, says in [
                ("", "400000000 bytes"), ("amd", "400000000 bytes"), ("bf16", "200000000 bytes"),
                ("amd old annotated", "200000000 bytes"), ("no_sync", "joined"),
                ("loss", "4 buckets"), ("old loss", None), ("fsdp", "across all replicas"),
                ("hybrid", "(?s)400000000 bytes.*hybrid.*2 consecutive ranks"),
                ("sequence", "400000000 bytes\n2 consecutive ranks"),
                ("fsdp accumulate", "(?s) 400000000 bytes.*warning: .*accumulation"),
                ("hybrid accumulate", "(?s) 400000000 bytes.*warning: .*accumulation")]:
            self.gives(TRUTH, GpuJob(*traits.split()).write(), says=says, tolerance=3e-5)
        self.refuses("CUDA graph", GpuJob("graph", "old").write())
        self.refuses("hybrid sharding", GpuJob("hybrid", "old").write())
        self.refuses("which collectives", GpuJob("amd", "old").write())

    def test_collectives_that_join_replicas_are_named(self):
        for traits, site in [
                ("loss", r"all_reduce after the backward pass \(4 of 4 steps"),
                ("logs", r"all_gather after the backward pass \(2 of 4 steps"),
                ("logs stacks", r"all_gather after the backward pass, from train.py\(41\): log "),
                ("loss logs", r"all_reduce .*4 of 4 steps\), all_gather .*2 of 4 steps"),
                ("hybrid norm logs", r"all_gather after the backward pass \(2 of 4 steps"),
                ("hybrid norm loss", r"all_reduce after the backward pass \(4 of 4 steps"),
                ("hybrid norm", None), ("", None)]:
            with self.subTest(traits):
                answer = pcollsim("compare", GpuJob(*traits.split()).write()).stdout
                self.assertIn("wait for  ", answer)
                if site:
                    self.assertRegex(" ".join(answer.split()), "of the loop: " + site)
                else:
                    self.assertNotIn("of the loop", answer)

    def test_a_sharded_optimizer_rules_out_not_waiting(self):
        answer = pcollsim("compare", GpuJob("zero").write()).stdout
        self.assertIn("The sharded optimizer rules out not waiting", answer)

    def test_other_collectives_of_gradients_are_named(self):
        self.refuses("only these collectives: gather, scatter; expected", GpuJob("gather").write())
        self.refuses("gather, scatter, all_reduce of other values;",
                     GpuJob("gather", "loss").write())
        self.refuses("no two steps in a row", GpuJob("logs").write(steps=1))

    def test_known_faults(self):
        truth = {(0, step): s for step, s in enumerate([0.116, 0.134, 0.131, 0.128])}
        for name, size in ("amd", 100), ("indented", 100), ("bfloat16", 50):
            self.gives(truth, DATA / f"faults/{name}.json", says=f" {size}000000 bytes")
        self.gives({(0, 0): 0.116, (0, 1): 0.128}, DATA / "faults/zero-time.json",
                   says="warning: .*zero timestamp")

    def test_real_gloo_profiles(self):
        files = sorted(DATA.glob("gloo/rank*"))
        truth = read_trace((DATA / "gloo/truth.csv").read_text())
        result = pcollsim("workload", "import", *files)
        times = read_trace(result.stdout)
        self.assertLess(statistics.mean(abs(times[key] - truth[key]) for key in truth), 0.002)
        self.assertIn("2 buckets with 386410 elements", result.stderr)
        self.assertRegex(pcollsim("compare", *files).stdout, "^Waiting for .* more samples")

    def test_horovod_metrics_are_no_gradients(self):
        truth = {(rank, step): (0.1, 0.15)[rank] for rank in (0, 1) for step in range(9)}
        gradient, metric = (1, None, [100_000, 150_000]), (2, None, [5000, 5100])
        for count in 1, 10, 20, 200:
            self.gives(truth, horovod([gradient] * 5 + [metric] * count + [gradient] * 5))
        loss = (2, None, [2000, 2000])
        self.gives(truth, horovod([(1, None, [98_000, 148_000]), loss] * 10))
        norm = (3, "[64]", [10_000, 15_000])
        self.gives(truth, horovod(([norm] * 3 + [(1, "[10, 500]", [70_000, 105_000])]) * 10),
                   says="gradient: 10000 bytes")


if __name__ == "__main__":
    unittest.main()
