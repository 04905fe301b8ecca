"""Time inside MPI's calls is communication, however a tracer spells them."""
import unittest

from importing import ImportCase, make_job, own_times, write

JOB = make_job()
TRUTH = own_times(JOB)
CALLS = ["MPI_Allreduce", "MPI_Wait", "MPI_Waitall", "MPI_Iallreduce", "MPI_Bcast", "MPI_Barrier",
         "MPI_Alltoallv", "MPI_AllToAll", "MPI_Sendrecv", "MPI_Reduce_scatter_block", "MPI_Test",
         "MPI_Neighbor_allgather", "MPI_Win_fence", "PMPI_Recv", "MPI_Allreduce()",
         "MPI_File_write_at_all"]
PART = "is only a part of a step"


def waited(record):
    return round(max(r.own for r in JOB if r.step == record.step) + 0.5 - record.own, 3)


def own(record):
    return record.own


def log(column, rows, times="duration_ms"):
    return write("log.csv", f"rank,step,{column},{times}\n" + "".join(
        f"{r.rank},{r.step},{label},{time(r)}\n" for r in JOB for label, time in rows.items()))


class Calls(ImportCase):
    def test_calls_alone_are_refused(self):
        for call in CALLS:
            for spelling in call, call.lower(), call.upper():
                with self.subTest(spelling):
                    self.refuses(PART, log("phase", {spelling: waited}))
        for column in "name", "op", "function", "func_name", "collective", "MPI call":
            for call in "MPI_Wait", "ncclAllReduce":
                with self.subTest(column):
                    self.refuses(PART, log(column, {call: waited}))
        self.refuses(PART, log("function", {"MPI_Isend": lambda r: 0.1, "MPI_Waitall": waited}))
        self.refuses(PART, log("host", {"a": waited}, "MPI_Waitall_ms"))

    def test_calls_are_subtracted_from_a_step(self):
        rows = {"step": lambda r: round(r.own + waited(r), 3), "MPI_Waitall": waited}
        for column in "phase", "function":
            self.gives(TRUTH, log(column, rows), tolerance=1e-6)

    def test_reading_a_file_is_own_time(self):
        rows = {"step": lambda r: round(r.own + waited(r), 3), "MPI_Allreduce": waited,
                "MPI_File_read": lambda r: round(r.own / 2, 3)}
        self.gives(TRUTH, log("phase", rows), tolerance=1e-6)
        del rows["step"]
        self.refuses(PART, log("function", rows))

    def test_a_label_that_describes_the_job_is_no_timer(self):
        for column in "phase", "name", "collective":
            self.gives(TRUTH, log(column, {"MPI_Allreduce": own}, "compute_ms"))
            self.gives(TRUTH, log(column, {"MPI_Allreduce": own}), "--column", "duration_ms")
        for column, label in (("name", "mpi_test"), ("name", "mpi_job"), ("backend", "mpi"),
                              ("phase", "mpi_compute"),
                              ("collective", "sync"), ("collective.kind", "allreduce")):
            self.gives(TRUTH, log(column, {label: own}))
        self.offers(TRUTH, "what a label", log("function", {"forward": own}))


if __name__ == "__main__":
    unittest.main()
