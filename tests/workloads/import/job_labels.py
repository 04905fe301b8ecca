"""Options and the names of the times decide before a label such as collective=allreduce does."""
import os
import random
import unittest

from importing import ImportCase, find_offers, make_job, own_times, pcollsim, write

JOB = make_job()
TRUTH = own_times(JOB)

HEADINGS = ["collective", "api", "function", "name", "op", "phase", "tag", "kernel", "backend"]
LABELS = [["allreduce"], ["MPI_Allreduce"], ["ncclAllReduce"], ["nccl"], ["MPI_Waitall"],
          ["allreduce", "broadcast"]]
# Each heading of the times has the spellings by which --column can name it.
PLAIN = {"time_ms": ["time_ms", "TIME_MS", "time", "_ms"], "Time (ms)": ["time_ms", "Time (ms)"],
         "duration_ms": ["duration", "durationMs"]}
TELLING = {"work_ms": ["work"], "train/work_ms": ["work_ms"], "calc_ms": ["Calc (ms)"],
           "compute_ms": ["compute_ms"], "step_time_ms": ["time_ms"]}


def log(header, cells, name="log.csv", records=JOB):
    """The function `cells` returns the further cells of each row of a rank and step."""
    return write(name, f"rank,step,{header}\n" + "".join(
        ",".join(map(str, [r.rank, r.step, *row])) + "\n" for r in records for row in cells(r)))


def writes(record):
    return 300 + record.rank if record.step % 10 == 9 else 0


class Labels(ImportCase):
    def test_random_logs_of_compute_times_are_read_as_such(self):
        for seed in range(40 if "PCS_QUICK" in os.environ else 400):
            draw = random.Random(seed)
            time, spellings = draw.choice([*PLAIN.items(), *TELLING.items()])
            options = draw.choice([["--column", draw.choice(spellings)], ["--times-are-compute"],
                                   *([[]] if time in TELLING else [])])
            # The values of a column `name` that changes would be runs.
            labels = {heading: draw.choice(LABELS[:-1] if heading == "name" else LABELS)
                      for heading in draw.sample(HEADINGS, draw.randint(1, 2))}
            file = log(",".join([*labels, time]), lambda r: [
                [*(one[r.step % len(one)] for one in labels.values()), r.own]])
            with self.subTest(seed=seed, labels=labels, time=time, options=options):
                result = pcollsim("workload", "import", file, *options)
                self.check_times(result, TRUTH)

    def test_rows_of_steps_and_calls_keep_their_labels_with_an_option(self):
        for step, value in ("total_time", "whole"), ("step", "own"):
            file = log("op,time_ms", lambda r: [[step, getattr(r, value)], ["allreduce", r.wait]])
            self.gives(TRUTH, file, "--times-are-compute")

    def test_one_phase_does_not_replace_labelled_times(self):
        for phase in "data", "fwd":
            files = [log("api,duration_ms", lambda r: [["allreduce", r.own]]),
                     log(f"{phase}_ms", lambda r: [[getattr(r, phase)]], "hook.csv")]
            result = pcollsim("workload", "import", *files, "--times-are-compute")
            self.assertEqual(result.returncode, 2, result.stderr)
            self.assertIn(f"{phase}_ms is only a part of a step", result.stderr)
            self.gives(TRUTH, files[0], *find_offers(result.stderr)[-1])

    def test_a_sum_of_columns_is_obeyed(self):
        self.gives(TRUTH, log("op,Time (ms),pause", lambda r: [["allreduce", r.own - 1, "1ms"]]),
                   "--column", "time_ms+pause")

    def test_a_column_is_obeyed_beside_the_name_of_a_phase(self):
        self.gives(TRUTH, log("phase,time_ms", lambda r: [["forward", r.own]]), "--column=time_ms")

    def test_steps_without_a_collective_keep_their_times(self):
        for idle in "none", "":
            file = log("api,time_ms", lambda r: [[idle if r.step % 4 else "allreduce", r.own]])
            self.gives(TRUTH, file, "--times-are-compute")

    def test_a_constant_call_does_not_displace_the_phases(self):
        self.gives(TRUTH, log("name,op,time_ms", lambda r: [
            ["forward", "MPI_Waitall", r.fwd], ["backward", "MPI_Waitall", r.own - r.fwd]]))

    def test_labels_that_divide_a_step_stay_its_timers(self):
        for time in "time_ms", "self_ms":
            file = log(f"function,{time}", lambda r: [["solve", r.own], ["MPI_Allreduce", r.wait]])
            for options in [], ["--times-are-compute"], ["--column=solve"], ["--column", time]:
                self.gives(TRUTH, file, *options)
        files = (log("phase,gpu_ms", lambda r: [["compute", r.own]], "a.csv"),
                 log("phase,gpu_ms", lambda r: [["allreduce", r.wait]], "b.csv"))
        self.gives(TRUTH, *files, "--times-are-compute")

    def test_a_call_before_the_first_step_does_not_hide_that_labels_divide_steps(self):
        rows = [f"{r.rank},{r.step + 1},{label},{time}\n"
                for r in JOB for label, time in (("solve", r.own), ("MPI_Allreduce", r.wait))]
        write("log.csv", "".join(["rank,step,function,self_ms\n0,0,MPI_Allreduce,1\n", *rows]))
        self.gives(TRUTH, "log.csv")

    def test_the_checkpoints_of_one_rank_divide_its_steps(self):
        self.gives(TRUTH, log("function,self_ms", lambda r: [
            ["solve", r.own], *[["MPI_File_write", 300]] * (r.rank == 1 and r.step == 9)]))

    def test_a_label_may_time_a_call_or_describe_the_job(self):
        for time in "time_ms", "total_ms", "call_ms", "cuda_time_ms", "wall_ms", "gpu_ms":
            self.offers(TRUTH, "only a part of a step.*describes the job",
                        log(f"collective,{time}", lambda r: [["allreduce", r.own]]))

    def test_rows_of_local_work_are_no_steps_without_a_collective(self):
        rows = "".join(f"{r.rank},local,{r.own}\n{r.rank},allreduce,{r.wait}\n" for r in JOB)
        result = pcollsim("workload", "import", write("log.csv", "rank,op,time_ms\n" + rows))
        if result.returncode != 2:
            self.check_times(result, TRUTH)


class TwoFiles(ImportCase):
    def test_a_file_of_calls_is_subtracted_from_the_whole_steps_of_another(self):
        steps = log("step_ms", lambda r: [[r.whole]], "steps.csv")
        for time in "gpu_ms", "cuda_ms", "call_ms", "duration_ms":
            calls = log(f"op,{time}", lambda r: [["all_reduce", r.wait]], "calls.csv")
            self.gives(TRUTH, steps, calls)
            self.gives(TRUTH, calls, steps)
            self.gives(TRUTH, steps, calls, "--column=step_ms-all_reduce")

    def test_each_rank_may_have_both_files(self):
        for rank in {r.rank for r in JOB}:
            records = [r for r in JOB if r.rank == rank]
            log("step_ms", lambda r: [[r.whole]], f"logs/steps-{rank}.csv", records)
            log("op,gpu_ms", lambda r: [["all_reduce", r.wait]], f"logs/calls-{rank}.csv", records)
        self.gives(TRUTH, "logs")

    def test_work_stays_work_beside_another_file(self):
        def work(time):
            return log(f"collective,{time}", lambda r: [["allreduce", r.own]], "train.csv")

        waits = log("wait_ms", lambda r: [[r.wait]], "waits.csv")
        self.gives(TRUTH, work("work_ms"), waits)
        summary = write("summary.csv", "rank,step_time\n0,0.5\n1,0.5\n2,0.5\n3,0.5\n")
        self.check_times(pcollsim("workload", "import", work("work_ms"), summary), TRUTH)


class Labelled(ImportCase):
    def test_a_plain_time_beside_calls_is_refused_under_any_heading(self):
        for heading in "kernel", "op_type", "collective_type", "primitive", "x":
            for call in "MPI_Allreduce", "AllReduce", "ncclDevKernel_AllReduce_Sum_f32_RING_LL":
                file = log(f"{heading},duration_ms", lambda r: [[call, r.own]])
                self.offers(TRUTH, "duration_ms may time only what a label", file)
        self.gives(TRUTH, file, "--times-are-compute")

    def test_waiting_is_refused_beside_the_name_of_an_algorithm(self):
        self.refuses("what a label", log("algorithm,time_ms", lambda r: [["allreduce", r.wait]]))

    def test_other_labels_and_other_times_stay_quiet(self):
        for label in "nccl", "mpi", "ring", "all", "sync", "ring_allreduce", "mpi_test":
            self.gives(TRUTH, log("backend,time_ms", lambda r: [[label, r.own]]))
        self.gives(TRUTH, log("kernel,compute_ms", lambda r: [["MPI_Allreduce", r.own]]))


class Checkpoints(ImportCase):
    def test_occasional_file_calls_are_not_added(self):
        for call in "MPI_File_write", "MPI_File_write_at_all", "MPI_File_open", "MPI_File_sync":
            for idle in "", 0, 0.001:
                self.gives(TRUTH, log(f"compute_ms,MPI_Allreduce_ms,{call}_ms",
                                      lambda r: [[r.own, r.wait, writes(r) or idle]]),
                           says=f"not used: .*{call}_ms .only in some steps")

    def test_a_checkpoint_may_have_several_rows(self):
        for count in 1, 30:
            self.gives(TRUTH, log("phase,duration_ms", lambda r: [
                ["compute", r.own], ["MPI_Allreduce", r.wait],
                *[["MPI_File_write", writes(r)]] * (count if writes(r) else 0)]))

    def test_a_read_in_every_step_is_added(self):
        self.gives(TRUTH, log("compute_ms,MPI_File_read_ms", lambda r: [[r.compute, r.data]]))
        self.gives(TRUTH, log("phase,duration_ms", lambda r: [
            ["compute", r.compute], ["MPI_File_read", 1], ["MPI_File_read", r.data - 1]]))

    def test_occasional_reads_are_left_out(self):
        header = "compute_ms,MPI_File_read_ms"
        self.gives(TRUTH, log(header, lambda r: [[r.own, writes(r)]]),
                   says="not used: MPI_File_read_ms")
        self.gives(TRUTH, log(header, lambda r: [[r.own, "" if r.step else 300]]))

    def test_a_call_of_one_rank_refuses_nothing(self):
        self.gives(TRUTH, log("compute_ms,MPI_File_write_ms",
                              lambda r: [[r.own, "" if r.rank else 5]]), says="not used: MPI_File")


if __name__ == "__main__":
    unittest.main()
