"""A scenario refuses the tables that the importer doubts, and pandas' default headers."""
import random
import unittest

from importing import ImportCase, make_job, pcollsim, write


def log(header, row, **job):
    return header + "".join(",".join(map(str, row(r))) + "\n" for r in make_job(**job))


class InScenarios(ImportCase):
    def check(self, text, warning, model="trace"):
        """The table is accepted with this warning, or with none. Returns its figures."""
        write("r0.csv", text)
        result = pcollsim("workload", f"{{distribution: {model}, file: r0.csv}}", "--samples", 640)
        with self.subTest(text[:60]):
            self.assertEqual(result.returncode, 0, result.stderr)
            if warning:
                self.assertRegex(result.stderr, "(warning|note): .*" + warning)
            else:
                self.assertNotIn("warning", result.stderr)
        return result.stdout

    def check_values(self, text, warning):
        return self.check(text, warning, "empirical, unit: 1ms")

    def check_refused(self, text, cause, model="trace"):
        write("r0.csv", text)
        result = pcollsim("workload", f"{{distribution: {model}, file: r0.csv}}")
        self.assertEqual(result.returncode, 2, text[:60])
        self.assertRegex(result.stderr, cause)

    def test_order_of_columns(self):
        for header in "", ",,0\n", "0,1,2\n":
            self.check_refused(log(header, lambda r: (r.step, r.rank, r.own / 999)),
                               "or 4 ranks with 24 steps .*pcollsim workload import")
            self.check(log(header, lambda r: (r.rank, r.step, r.own / 999)), None)
        for ranks in 24, 32:
            self.check_refused(log(",,0\n", lambda r: (r.step, r.rank, r.own / 999), ranks=ranks),
                               f"or {ranks} ranks with 24")
            self.refuses("--rank-column 2", "r0.csv")
        self.check_refused("0.41,7\n0.45,3\n0.43,9\n", "expected names of columns")

    def test_the_name_of_a_plain_trace_does_not_matter(self):
        """`compare` writes such a trace under a random name, and `workload import` under any."""
        text = log("rank,step,seconds\n", lambda r: (r.rank, r.step, r.own / 1000))
        expected = self.check(text, None)
        for name in ("pcollsim-times-p2pOyb", "nccl-run.csv", "allreduce.csv", "MPI_Bcast.csv",
                     "grads.csv", "loss.csv", "times in ms.csv", "run-tag-loss.csv", "rank7.csv"):
            with self.subTest(name):
                result = pcollsim("workload", f"{{distribution: trace, file: {write(name, text)}}}",
                                  "--samples", 640)
                self.assertEqual(result.stdout.replace(name, "r0.csv"), expected, result.stderr)

    def test_waiting(self):
        self.check_refused(log("rank,step,step_ms\n", lambda r: (r.rank, r.step, r.whole)),
                           "the wait")
        self.check(log("step,step_ms\n", lambda r: (r.step, r.whole), ranks=1), None)
        self.check(log("rank,step,compute_ms,wait_ms\n", lambda r: (r.rank, r.step, r.own, r.wait)),
                   "times come from compute_ms")
        self.check(log("rank,step,seconds\n", lambda r: (r.rank, r.step, r.whole / 999)), None)

    def test_equal_compute_times_are_meant(self):
        self.check(log("rank,step,compute_ms\n", lambda r: (r.rank, r.step, 99 + r.step % 3)), None)

    def test_clock_that_starts_late(self):
        self.check_refused(log("rank,step,time_ms\n", lambda r: (r.rank, r.step, 50000 + r.clock)),
                           "clock")

    def test_last_number(self):
        text = log("rank,step,compute_ms\n", lambda r: (r.rank, r.step, r.own))
        self.check(text[:-1], None)
        self.check(text[:-2], r"line 97\) looks cut off")

    def test_default_headers_are_refused(self):
        for header, rows, right in (("0\n", "10.0\n11.0\n12.0\n11.0\n", "11"),
                                    ("0\n", "0.0\n10.0\n0.0\n10.0\n", "5"),
                                    ("0,1,2\n", "10,11,0.3\n11,12,0.4\n12,13,0.3\n", r"11\.5")):
            self.check_refused(header + rows, "r0.csv:1:.*pandas", "empirical, unit: 1ms")
            self.assertRegex(self.check_values(rows, None), rf"\nmean .* {right} ms\n")

    def test_a_series_with_its_index_is_refused(self):
        self.check_refused(",0\n0,0.1\n1,0.2\n", "pandas", "empirical, unit: 1ms")

    def test_random_series(self):
        rng = random.Random(1)
        for kind in (int, float) * 4:
            values = [kind(rng.gauss(50, 5)) for _ in range(rng.randint(2, 200))]
            rows = "".join(f"{value}\n" for value in values)
            for model in "empirical, unit: 1ms", "trace":
                self.check_refused("0\n" + rows, "pandas", model)
            self.check_values("0\n" + rows + "0\n0\n", None)

    def test_real_first_rows_are_quiet(self):
        for text in ("value\n0\n10\n11\n", "0.0\n10.0\n11.0\n", "0\n1\n2\n3\n", "0\n",
                     "0,1,2\n1,2,50\n2,3,40\n", "bin_lo,bin_hi,count\n0,1,2\n5,6,0.5\n"):
            self.check_values(text, None)

    def test_layers(self):
        write("job.yaml", "format: 1\nranks: 2\ncollective: {kind: sync, layers: r0.csv}\n")
        for header in "0,1\n", "name,elements\n", "":
            write("r0.csv", header + "conv,100\ndense,200\n")
            result = pcollsim("run", "job.yaml", "-o", "out", "--force")
            self.assertEqual(result.returncode, 2 * (header == "0,1\n"), result.stderr)
            self.assertEqual("pandas" in result.stderr, header == "0,1\n")


if __name__ == "__main__":
    unittest.main()
