"""Builds the C part of pcoll_torch; the rest of the configuration is in pyproject.toml.

The library uses neither Python's nor PyTorch's C interface, so one wheel serves all versions.
"""
import re
from glob import glob
from pathlib import Path

from setuptools import Extension, setup  # type: ignore
from setuptools.command.build_ext import build_ext  # type: ignore

SOURCES = ["sim/torch/gate.c", "sim/rules/*.c", "sim/kinds/kinds.c", "sim/text/quantity.c",
           "sim/pcoll/pause_count.c", "sim/pcoll/core/*.c", "sim/pcoll/schedule/*.c"]


class BuildPlainLibrary(build_ext):  # type: ignore
    """Names the library for ctypes, without the suffix of a Python version."""

    def get_ext_filename(self, fullname: str) -> str:
        return fullname.replace(".", "/") + ".so"


def project_version() -> str:
    text = Path("CMakeLists.txt").read_text(encoding="utf-8")
    return str(re.findall(r"project\(pcollsim VERSION (\S+)", text)[0])


setup(
    version=project_version(),
    cmdclass={"build_ext": BuildPlainLibrary},
    options={"bdist_wheel": {"py_limited_api": "cp39"},
             "build": {"build_base": "build/pip", "force": True}},
    ext_modules=[Extension(
        "pcoll_torch.libgate",
        sorted(path for pattern in SOURCES for path in glob(pattern)),
        include_dirs=["."],
        libraries=["m"],
        extra_compile_args=["-std=gnu11", "-fvisibility=hidden", "-g0"],
        optional=True,  # Without a compiler, record() and replay() still work.
    )],
)
