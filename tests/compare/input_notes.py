"""An answer says what it has assumed about its input, and where a sweep would differ."""
import itertools
import unittest
from pathlib import Path

from recordings import Case, draw_times

QUICKLY = "--rules", "solo", "--machine", "rounds", "--gradient", "1MB"


class LoneWait(Case):
    NOTE = "wait_s is taken as the wait for other ranks"

    def write_loaders(self, ranks, slow, timer, wait="wait_s"):
        """The first ranks load slowly. Both kinds of timer include the allreduce."""
        lines = [f"rank,step,{timer},{wait}"]
        for step, row in enumerate(draw_times(ranks, 60, 0.3, 0.02)):
            data = [0.003 + (rank < slow) * (0.15 + step % 7 / 100) for rank in range(ranks)]
            whole = max(own + loading for (own, _), loading in zip(row, data)) + 0.02
            lines += [f"{rank},{step},{whole - loading * (timer == 'compute_s'):.4f},{loading:.4f}"
                      for rank, loading in enumerate(data)]
        Path("log.csv").write_text("\n".join(lines) + "\n")
        return "log.csv"

    def test_slow_loaders_are_never_hidden_silently(self):
        for job in [*itertools.product([4, 16], [1, 2, 3], ["compute_s"]), (2, 1, "step_s")]:
            with self.subTest(job):
                self.compare(self.write_loaders(*job), *QUICKLY, "--seeds", 1)
                for text in self.text, Path("compare.html").read_text():
                    self.assertIn(self.NOTE, text)
                    self.assertNotIn("are equally fast", text)
                    self.assertEqual("cannot tell" in text, self.text.startswith("Keep"))
                self.pcollsim("workload", "import", "log.csv")
                self.assertIn(self.NOTE, self.errors)

    def test_a_name_or_the_option_settles_it(self):
        for wait, options in ("allreduce_s", []), ("wait_s", ["--column", "compute_s"]):
            self.compare(self.write_loaders(16, 1, "compute_s", wait), *options, *QUICKLY)
            self.assertNotRegex(self.text, "is taken as the wait|cannot tell")


if __name__ == "__main__":
    unittest.main()
