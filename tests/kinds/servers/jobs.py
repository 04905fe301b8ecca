"""Scenarios with parameter servers."""
from commands import Case, lognormal, read

SERVER = "parameter-server"
RANKS = 8


def job(kind=SERVER, compute=None, collective=None, **keys):
    size = {} if "train" in keys else {"bytes": "1KiB"}
    return {"name": "job", "ranks": RANKS,
            "collective": {"kind": kind, **size, **(collective or {})},
            "workload": {"compute": compute or lognormal("100ms", 0.5)}, **keys}


def training(**keys):
    return {"model": "hyperplane", "dimensions": 8, "points": 256, "batch": 32, "rate": 0.02,
            "eval_points": 64, **keys}


class ServerCase(Case):
    def simulate(self, scenario, *options, name="result"):
        """Returns the row of summary.csv."""
        self.pcollsim("run", self.write("job.yaml", scenario), "-o", name, "--force", *options)
        [summary] = read(f"{name}/summary.csv")
        return summary
