"""A model that follows docs/maintainers/contributing.md works everywhere.

Here `flat` is torus.c.
"""
import subprocess
import unittest

from commands import PCOLLSIM, Case, lognormal, read

TORUS = PCOLLSIM.parent / "tests/platforms/pcollsim_with_torus"
JOB = {"ranks": 36, "steps": 3, "platform": {"model": "flat", "links": "edr"},
       "collective": {"kind": "solo", "bytes": "1MiB", "schedule": "rabenseifner"},
       "workload": {"compute": lognormal("1ms", 0.3)}}


class Torus(Case):
    def torus(self, *arguments, code=0):
        result = subprocess.run([TORUS, *arguments], text=True, capture_output=True)
        self.assertEqual(result.returncode, code, result.stderr)
        return result.stdout + result.stderr

    def run_torus(self, *options, code=0):
        return self.torus("run", self.write("job.yaml", JOB), "-o", "run", "--force", *options,
                          code=code)

    def test_routes_may_be_long(self):
        self.assertRegex(self.torus("platform", "flat", "--ranks", "1024", "--describe"),
                         r"diameter +34 links")
        speeds = []
        for machine in "built-in", "rounds":
            self.run_torus("--machine", machine, "--set", "ranks=144",
                           "--set", "collective.kind=sync")
            speeds.append(float(read("run/summary.csv")[0]["throughput_steps_per_s"]))
        self.assert_near(speeds[1], speeds[0], 0.1)
        self.assertIn("routes of 258 links", self.run_torus("--set", "ranks=65536", code=2))

    def test_smpi_gives_the_same_times(self):
        self.run_torus()
        self.torus("platform", "flat", "--ranks", "36", "--set", "platform.links=edr",
                   "-o", "torus.xml", "--hostfile", "torus.hosts")
        files = {"file": "torus.xml", "hostfile": "torus.hosts"}
        self.pcollsim("run", self.write("smpi.yaml", {**JOB, "platform": files}), "-o", "smpi")
        ours, theirs = ({(row["step"], row["rank"]): float(row["return_s"])
                         for row in read(f"{folder}/steps.csv")} for folder in ("run", "smpi"))
        self.assertEqual(len(ours), 3 * 36)
        self.assertLess(max(abs(ours[key] - theirs[key]) for key in ours), 2e-9)

    def test_links_have_names_without_the_help_of_the_model(self):
        self.run_torus("--set", "output.messages=true", "--set", "platform.reduced_to=0.5",
                       "--set", "platform.reduced_names=[link-up-40, green-1]")
        links = read("run/links.csv")
        self.assertEqual(len({row["link"] for row in links}), 2 * 3 * 36)
        self.assertEqual({row["link"] for row in links
                          if row["bytes_per_s"] != row["nominal_bytes_per_s"]},
                         {"link-up-40", "link-down-40", "link-up-73", "link-down-73"})

    def test_a_notice_needs_no_knowledge_of_the_kind_of_link(self):
        text = self.run_torus("--set", "ranks=2", "--set", "platform.background=green",
                              "--set", "platform.background_share=0.5")
        self.assertIn("background=green and platform.background_share have no effect", text)


if __name__ == "__main__":
    unittest.main()
