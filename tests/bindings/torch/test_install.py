"""pip installs a working pcoll_torch in every form, even if it cannot compile the program.

tests/systems/git_url.sh covers the installation with the program.
"""
import os
import re
import shutil
import subprocess
import sys

import pytest

from launch import SOURCE


def run(*command, cwd):
    environment = {key: value for key, value in os.environ.items()
                   if key != "PYTHONPATH" and not key.startswith("GIT_")}
    # Without these libraries, the program's build stops before it compiles anything.
    environment.update(PKG_CONFIG_LIBDIR="/nonexistent", PKG_CONFIG_PATH="", CMAKE_PREFIX_PATH="")
    result = subprocess.run(command, cwd=cwd, env=environment, capture_output=True, text=True)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


@pytest.fixture(scope="module")
def distributions(tmp_path_factory):
    tree = tmp_path_factory.mktemp("tree")
    for name in ("cmake", "sim", "docs", "examples"):
        shutil.copytree(SOURCE / name, tree / name, ignore=shutil.ignore_patterns("*.egg-info"))
    for name in ("pyproject.toml", "setup.py", "MANIFEST.in", "CMakeLists.txt", "LICENSE"):
        shutil.copy(SOURCE / name, tree)
    run("git", "init", cwd=tree)
    run("git", "add", ".", cwd=tree)
    run("git", "-c", "user.name=test", "-c", "user.email=test@example.org", "commit",
        "--no-gpg-sign", "-m", "Test", cwd=tree)
    run(sys.executable, "-m", "build", "--no-isolation", cwd=tree)
    return {"wheel": next(tree.glob("dist/*.whl")), "sdist": next(tree.glob("dist/*.tar.gz")),
            "git": f"git+{tree.as_uri()}"}


def check_launcher(scripts):
    """The command says what is missing, and does not hide an installed program."""
    def launch(*path):
        return subprocess.run([scripts / "pcollsim", "--version"], capture_output=True, text=True,
                              env={"PATH": os.pathsep.join(map(str, path))}, timeout=120)

    shims = scripts.with_name("shims")  # as with pyenv
    shims.mkdir()
    (shims / "pcollsim").write_text(f"#!/bin/sh\nexec '{scripts}/pcollsim' \"$@\"\n")
    (shims / "pcollsim").chmod(0o755)
    alone = launch(scripts, shims)
    assert alone.returncode == 1 and "./bootstrap.sh wheel" in alone.stderr
    assert "libyaml-dev" in alone.stderr and "zlib1g-dev" in alone.stderr
    assert launch(scripts, shims, os.environ["PCS_BUILD"]).stdout.startswith("pcollsim ")


@pytest.mark.parametrize("form", ["wheel", "sdist", "git"])
def test_installs_and_trains(tmp_path, distributions, form):
    run(sys.executable, "-m", "venv", "--system-site-packages", "--without-pip", "env",
        cwd=tmp_path)
    python = tmp_path / "env/bin/python"
    run(python, "-m", "pip", "install", "--no-index", "--no-build-isolation", "--no-cache-dir",
        "--no-deps", distributions[form], cwd=tmp_path)
    package = next(tmp_path.glob("env/lib/*/site-packages/pcoll_torch"))
    assert (package / "py.typed").exists()
    needed = re.findall(r"NEEDED\s+(\w+)", run("objdump", "-p", "libgate.so", cwd=package))
    assert "libc" in needed and set(needed) <= {"libc", "libm", "ld"}
    check_launcher(tmp_path / "env/bin")
    shutil.copy(SOURCE / "examples/eager_sgd.py", tmp_path)
    assert "solo: " in run(python, "eager_sgd.py", "train", "--ranks=2", "--steps=6", "--rule=solo",
                           "--record=real", cwd=tmp_path)
    assert (tmp_path / "real/rank-1.csv").read_text().count("\n") == 4
