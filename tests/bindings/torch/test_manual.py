"""Runs the examples that docs/training/trainers.md names, with the commands on that page."""
import os
import re
import sys
from pathlib import Path

import pytest

from launch import SOURCE, run_job
from ranks import WARMUP, read_manifest, read_rows

PAGE = (SOURCE / "docs/training/trainers.md").read_text()
RANKS, STEPS = 2, 14  # fewer than on the page, to save time


def shorten(text):
    text = re.sub(r"(--nproc-per-node |devices=)4", rf"\g<1>{RANKS}", text)
    return text.replace("max_steps=200", f"max_steps={STEPS}").replace("75%", "50%")


@pytest.mark.parametrize("title, trainer", [("Hugging Face's Trainer", "transformers"),
                                            ("Lightning", "lightning")])
def test_example(tmp_path, title, trainer):
    section = shorten(PAGE.split(f"\n## {title}\n")[1].split("\n## ")[0])
    example = SOURCE / re.search(r"examples/\w+\.py", section)[0]
    (tmp_path / example.name).write_text(shorten(example.read_text()))
    path = [str(Path(sys.executable).parent), os.environ["PCS_BUILD"], os.environ["PATH"]]
    for command in re.findall(r"^\$ (.*)", section, re.M):
        code, output = run_job(["bash", "-c", command], tmp_path, PATH=os.pathsep.join(path),
                               HF_HUB_OFFLINE="1", MASTER_ADDR="127.0.0.1")
        assert code == 0, output
    assert "real: quorum 50%" in output
    for directory in (tmp_path / "times", tmp_path / "real"):
        manifest = read_manifest(directory)
        assert (manifest["trainer"], manifest["collectives"]) == (trainer, {})
        assert len(read_rows(directory, RANKS - 1)) == STEPS - WARMUP
