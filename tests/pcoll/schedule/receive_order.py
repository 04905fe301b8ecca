"""An exchange receives after its send, like SMPI's own allreduce, unless that could deadlock."""
import unittest

from commands import Case, lognormal, read

JOB = {"format": 2, "ranks": 32, "steps": 8,
       "platform": {"preset": "ethernet-leaf-spine", "scale": 64},
       "workload": {"compute": lognormal("10ms", 0.3)}}
HEADER = "rank,send_to,send_first,send_end,receive_from,receive_first,receive_end,op\n"
# Rank 0 begins its exchange only after rank 2 has heard from rank 1, which has then sent its half.
EARLY = HEADER + """\
0,,,,2,0,2,reduce
0,1,0,1,1,1,2,reduce
0,1,1,2,1,0,1,copy
0,2,0,2,,,,
1,0,1,2,,,,
1,2,0,1,,,,
1,,,,0,0,1,copy
1,0,0,1,0,1,2,copy
2,,,,1,0,1,reduce
2,0,0,2,,,,
2,,,,0,0,2,copy
"""


class ReceiveOrder(Case):
    def step_s(self, job, *options, **collective):
        job = {**job, "collective": {"kind": "sync", "bytes": "16MiB", **collective}}
        self.pcollsim("run", self.write("job.yaml", job), *options, "-o", "out", "--force")
        return float(read("out/summary.csv")[0]["step_time_s"])

    def test_sync_takes_the_time_of_the_same_algorithm_in_smpi(self):
        self.assert_near(self.step_s(JOB, schedule="rabenseifner"),
                         self.step_s(JOB, kind="mpi", schedule="rabenseifner"))

    def test_a_table_takes_the_time_of_its_built_in_schedule(self):
        for name in "recursive-doubling", "rabenseifner", "swing", "ring":
            for ranks in 2, 7, 12, 32:
                with self.subTest(name, ranks=ranks):
                    job = {**JOB, "ranks": ranks}
                    self.write_text("t.csv", self.pcollsim("schedule", name, f"--ranks={ranks}"))
                    self.assertEqual(self.step_s(job, schedule_file="t.csv"),
                                     self.step_s(job, schedule=name))

    def test_a_table_that_needs_an_early_receive_gets_it(self):
        job, table = {**JOB, "ranks": 3}, self.write_text("t.csv", EARLY)
        self.assert_near(self.step_s(job, schedule_file=table),
                         self.step_s(job, "--machine=smpi", schedule_file=table))


unittest.main()
