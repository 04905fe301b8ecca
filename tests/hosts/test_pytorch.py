"""pcoll_torch across test hosts. Run as a script, this ends with 77 if there can be no bed."""
import csv
import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

HERE = Path(__file__).parent
PCOLLSIM = Path(os.environ["PCS_BUILD"], "pcollsim")


def on_bed(directory, script, *arguments):
    subprocess.run(["bash", HERE / "bed.sh", "4", "20", sys.executable, "-B", HERE / script,
                    *arguments], cwd=directory, check=True, timeout=300)


def endings(directory, fault, rule):
    on_bed(directory, "faults.py", fault, rule)
    return {int(path.stem[5:]): path.read_text() for path in directory.glob("rank-*.txt")}


def test_a_directory_per_host_gives_a_line_that_runs(tmp_path):
    options = ["--steps", "32", "--median", "0.1", "--sigma", "0.5"]
    on_bed(tmp_path, "job.py", "ddp.json", "pcoll_torch.record(model, f'hosts/h{rank}')", *options)
    answer = subprocess.run([PCOLLSIM, "compare", "hosts", "--rules", "quorum 75% overlap=false"],
                            cwd=tmp_path, check=True, capture_output=True, text=True).stdout
    # A busy machine can only make the links look slower than their 2.5 MB/s.
    assert float(re.search(r"fitted ([\d.]+) MB/s per host, 390.6 KiB", answer)[1]) < 2.6
    with open(tmp_path / "compare.csv") as file:
        assert all("other-network" not in row["caveats"] for row in csv.DictReader(file))

    line = "pcoll_torch.attach(model, 'quorum 75% overlap=false', record='real')"
    on_bed(tmp_path, "job.py", "rule.json", line, *options)
    assert json.loads((tmp_path / "rule.json").read_text())["weights_are_equal"]
    assert (tmp_path / "real/buckets.csv").read_text().count("bucket") == 4
    assert "hosts: 4\n" in (tmp_path / "real/recording.yaml").read_text()


@pytest.mark.parametrize("fault, rule, cause", [("freeze", "sync", "does not answer"),
                                                ("cut", "quorum 75%", "answer"),
                                                ("hang", "solo", "training loop")])
def test_every_rank_names_the_culprit(tmp_path, fault, rule, cause):
    messages = endings(tmp_path, fault, rule)
    assert {0, 1, 3} <= set(messages)
    for message in messages.values():
        assert re.findall(r"rank \d+ on \w+", message) == ["rank 2 on h2"], messages
        assert cause in message


def test_a_slow_rank_is_no_failure(tmp_path):
    assert endings(tmp_path, "slow", "solo") == dict.fromkeys(range(4), "finished")


def test_a_name_that_resolves_to_loopback_is_explained(tmp_path):
    messages = endings(tmp_path, "loopback", "solo")
    assert len(messages) == 4
    assert all("rank 2" in each and "GLOO_SOCKET_IFNAME" in each for each in messages.values())


if __name__ == "__main__":
    sys.exit(subprocess.run(["bash", HERE / "bed.sh", "1", "100", "true"]).returncode
             or pytest.main(["-q", "-p", "no:cacheprovider", __file__, *sys.argv[1:]]))
