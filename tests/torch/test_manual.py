"""Runs the complete examples of docs/pytorch-frameworks.md with the commands on that page."""
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from launch import HERE, free_port
from ranks import WARMUP, read_manifest, read_rows

PAGE = (HERE.parent.parent / "docs/pytorch-frameworks.md").read_text()
RANKS, STEPS = 2, 14  # fewer than on the page, to save time


def shorten(text):
    text = re.sub(r"(--nproc-per-node |devices=)4", rf"\g<1>{RANKS}", text)
    return text.replace("max_steps=200", f"max_steps={STEPS}").replace("75%", "50%")


@pytest.mark.parametrize("title, trainer", [("Hugging Face's Trainer", "transformers"),
                                            ("Lightning", "lightning")])
def test_example(tmp_path, title, trainer):
    section = shorten(PAGE.split(f"\n## {title}\n")[1].split("\n## ")[0])
    (tmp_path / "train.py").write_text(re.search(r"```python\n(.*?)```", section, re.S)[1])
    path = [str(Path(sys.executable).parent), os.environ["PCS_BUILD"], os.environ["PATH"]]
    environment = dict(os.environ, PATH=os.pathsep.join(path), GLOO_SOCKET_IFNAME="lo",
                       HF_HUB_OFFLINE="1", MASTER_ADDR="127.0.0.1")
    for command in re.findall(r"^\$ (.*)", section, re.M):
        port = str(free_port())
        result = subprocess.run(["bash", "-c", command], cwd=tmp_path, text=True, timeout=400,
                                env=dict(environment, MASTER_PORT=port, PET_MASTER_PORT=port),
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        assert result.returncode == 0, result.stdout
    assert "real: quorum 50%" in result.stdout
    for directory in (tmp_path / "times", tmp_path / "real"):
        manifest = read_manifest(directory)
        assert (manifest["trainer"], manifest["collectives"]) == (trainer, {})
        assert len(read_rows(directory, RANKS - 1)) == STEPS - WARMUP
