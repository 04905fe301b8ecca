"""Names that join work with waiting, sentences with a subject, units that are written once, and
timers inside other timers."""
import itertools
import unittest

from importing import ImportCase, make_job, own_times, pcollsim, write

JOB = make_job(slow="bwd")
TRUTH = own_times(JOB)


def table(job=JOB, **columns):
    """Each column is an expression in the members of a record."""
    rows = ([r.rank, r.step, *(eval(cell, {}, vars(r)) for cell in columns.values())] for r in job)
    lines = (",".join(map(str, row)) + "\n" for row in [["rank", "step", *columns], *rows])
    return write("log.csv", "".join(lines))


def console(pattern, job=JOB):
    return write("train.log", "".join(pattern.format(**vars(r)) + "\n" for r in job))


class JoinedNames(ImportCase):
    CAUSE = "together with the wait for other ranks, and then cannot tell"

    def test_a_pass_with_its_collective_is_not_subtracted(self):
        for name in "bwd_comm", "bwd + comm", "bw+comm", "backward_allreduce", "backward_and_sync":
            for step in {}, {"step_ms": "whole"}:
                log = table(data_ms="data", fwd_ms="fwd", opt_ms="opt", **step,
                            **{name + "_ms": "bwd + wait"})
                self.refuses(self.CAUSE, log)
                self.assertNotIn("--column", pcollsim("compare", log).stderr)
            self.refuses(self.CAUSE, console(
                "rank {rank} step {step} total {whole} ms fwd {fwd} ms " + name + " {wait} ms"))
        self.refuses(self.CAUSE, table(step_ms="whole", fwd_bwd_comm_ms="fwd + bwd + wait"))
        self.refuses(self.CAUSE, table(step_ms="whole", data_ms="data", fwd_ms="fwd", bwd_ms="bwd",
                                       comm_opt_ms="wait + opt"))

    def test_a_collective_that_leaves_no_room_for_the_backward_pass_includes_it(self):
        self.refuses("may include the pass", table(
            make_job(), step_ms="whole", data_ms="data", fwd_ms="fwd",
            grad_and_allreduce_ms="bwd + wait"))
        self.gives(TRUTH, table(step_ms="whole", fwd_ms="fwd", allreduce_ms="wait"))

    def test_beside_only_the_step_both_readings_are_named(self):
        self.offers(TRUTH, self.CAUSE, table(step_ms="whole", backward_allreduce_ms="wait"))

    def test_beside_a_timer_of_the_phase_it_is_communication(self):
        for backward in "bwd", "bwd + wait":
            self.gives(TRUTH, table(data_ms="data", fwd_ms="fwd", backward_ms=backward,
                                    backward_allreduce_ms="wait", opt_ms="opt"))
        self.gives(TRUTH, table(step_ms="whole", fp16_allreduce_ms="wait"))


class Sentences(ImportCase):
    def test_the_subject_labels_the_time(self):
        forms = [f"rank {{rank}}: SUBJECT {preposition} {counter} {{step}} {verb} TIME ms"
                 for preposition, counter, verb in zip(
                     ["in", "of", "on", "at", "for", "during the"],
                     itertools.cycle(["step", "batch", "iteration"]),
                     itertools.cycle(["took", "takes"]))]
        forms += ["SUBJECT on rank {rank} in step {step} took TIME ms",
                  "SUBJECT in step {step} on rank {rank} took TIME ms",
                  "[rank {rank}] SUBJECT for step {step}/24 finished in TIME ms",
                  "rank {rank} SUBJECT in step{step} took TIME ms",
                  "rank {rank} SUBJECT step {step} took TIME ms",
                  "rank {rank} SUBJECT at step {step}: TIME ms"]
        for form in forms:
            def log(**times):
                return console("\n".join(
                    form.replace("SUBJECT", subject.replace("_", " ")).replace("TIME", time)
                    for subject, time in times.items()))
            with self.subTest(form):
                self.gives(TRUTH, log(compute="{own}", allreduce="{wait}"))
                self.gives(TRUTH, log(data_loading="{data}", forward_pass="{fwd}",
                                      backward_pass="{bwd}", optimizer="{opt}", barrier="{wait}"))
                self.refuses("only a part of a step", log(allreduce="{wait}"))

    def test_a_collective_may_be_named_anywhere_in_the_line(self):
        for form in ("[allreduce] step {step} took {wait} ms",
                     "barrier after step {step}: {wait} ms",
                     "NCCL AllReduce: step {step} time {wait} ms",
                     "step {step} took {wait} ms (all_reduce)",
                     "step {step}: allreduce of 400 MB took {wait} ms"):
            self.refuses("only a part of a step", console("rank {rank} " + form))
            self.gives(TRUTH, console("rank {rank} step {step} took {whole} ms\n"
                                      "rank {rank} " + form))
        self.gives(TRUTH, console("rank {rank} algo=allreduce step {step} took {own} ms"))

    def test_an_unknown_subject_is_refused(self):
        self.offers(TRUTH, "may be work", console("rank {rank}: foo in step {step} took {own} ms"))

    def test_a_sentence_without_a_subject_times_a_step(self):
        for start in "", "training ", "finished ", "training on ":
            self.gives(TRUTH, console("rank {rank}: " + start + "step {step} took {own} ms"))


class Units(ImportCase):
    PHASES = "rank {rank} step {step} data {data} fwd {fwd} bwd {bwd} opt {opt}"

    def test_a_unit_reaches_the_times_that_add_up_under_it(self):
        for scale in 0.002, 0.02, 1, 10:
            job = make_job(slow="bwd", scale=scale)
            for line in [self.PHASES + " allreduce {wait} ms", self.PHASES + " comm {wait} (ms)",
                         "rank {rank} step {step} total {whole} ms (compute {own}, comm {wait})"]:
                self.gives(own_times(job), console(line, job))
            self.gives(own_times(job), "train.log", "--column", "compute")
            self.gives(own_times(job), table(job, step_ms="whole", data="data", fwd="fwd",
                                             bwd="bwd + 0.0", opt="opt", allreduce="wait + 0.0"))

    def test_seconds_stay_seconds_beside_milliseconds(self):
        self.gives(TRUTH, table(compute_time="own / 1000", allreduce_ms="wait"))
        self.gives(TRUTH, table(step_time="whole / 1000", allreduce_ms="wait"))
        self.gives(TRUTH, table(step_ms="whole", compute_time="own / 1000", comm_ms="wait"))

    def test_values_that_do_not_decide_need_the_option(self):
        job = make_job(slow="bwd", scale=0.002)
        log = console(self.PHASES + " ms", job)
        for options in [], ["--column", "data+fwd+bwd+opt"], ["--column", "bwd"]:
            self.refuses("has no unit, unlike opt.*--unit ms", log, *options)
        self.gives(own_times(job), log, "--unit", "ms")


class InnerTimers(ImportCase):
    def test_timers_inside_confirmed_phases_are_left_out(self):
        self.gives(TRUTH, table(compute_ms="own", attention_ms="fwd", mlp_ms="bwd / 2",
                                allreduce_ms="wait"), says="not used: .*attention_ms, mlp_ms")

    def test_an_optimizer_after_the_collective_counts(self):
        """The collective of the same step does not make up for its variation."""
        late = {key: time + 0.08 + key[1] * key[0] % 5 / 1000 for key, time in TRUTH.items()}
        self.gives(late, table(compute_ms="own", allreduce_ms="wait",
                               optimizer_ms="80 + step * rank % 5"))

    def test_an_optimizer_inside_the_compute_time_counts_once(self):
        self.gives(TRUTH, table(data_ms="data", compute_ms="compute", opt_ms="23",
                                allreduce_ms="wait", step_ms="whole"))
        self.gives(TRUTH, table(data_ms="data", compute_ms="compute", fwd_ms="fwd",
                                bwd_ms="bwd + opt - 9", allreduce_ms="wait"))

    def test_without_a_collective_they_may_come_on_top(self):
        self.offers(TRUTH, "attention_ms may be work", table(compute_ms="own", attention_ms="bwd"))

    def test_a_balanced_job_is_not_taken_for_whole_steps(self):
        times = {(rank, step): 50 + rank * step % 7 for step in range(900) for rank in range(6)}
        rows = "".join(f"{rank},{step},{ms}\n" for (rank, step), ms in times.items())
        self.gives({key: ms / 1000 for key, ms in times.items()},
                   write("log.csv", "rank,step,compute_ms\n" + rows))


if __name__ == "__main__":
    unittest.main()
