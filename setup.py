"""Builds the C part of pcoll_torch; most of the configuration is in pyproject.toml.

The library uses neither Python's nor PyTorch's C interface, so one wheel serves all versions.

cmake/wheel.sh sets PCS_PROGRAM_PREFIX to an installation of pcollsim, which then goes into the
package of that name. Such a build fails if any part is missing.
"""
import os
import re
import shutil
from glob import glob
from pathlib import Path

from setuptools import Extension, setup  # type: ignore
from setuptools.command.build_ext import build_ext  # type: ignore
from setuptools.command.build_py import build_py  # type: ignore

SOURCES = ["sim/bindings/python/gate.c", "sim/kinds/rules/*.c", "sim/kinds/kinds.c",
           "sim/base/text/quantity.c", "sim/pcoll/pause_count.c", "sim/pcoll/core/*.c",
           "sim/pcoll/schedule/*.c"]
PROGRAM_PREFIX = os.environ.get("PCS_PROGRAM_PREFIX")
PROGRAM_DIRECTORIES = ["bin", "share/pcollsim", "share/doc", "notices"]


class BuildPlainLibrary(build_ext):  # type: ignore
    """Names the library for ctypes, without the suffix of a Python version."""

    def get_ext_filename(self, fullname: str) -> str:
        return fullname.replace(".", "/") + ".so"


class BuildWithProgram(build_py):  # type: ignore
    """Adds the program, its data and the notices of its libraries, if there is a program."""

    def run(self) -> None:
        super().run()
        for name in PROGRAM_DIRECTORIES if PROGRAM_PREFIX else []:
            shutil.copytree(f"{PROGRAM_PREFIX}/{name}", Path(self.build_lib, "pcollsim", name))


def project_version() -> str:
    text = Path("CMakeLists.txt").read_text(encoding="utf-8")
    return str(re.findall(r"project\(pcollsim VERSION (\S+)", text)[0])


setup(
    version=project_version(),
    license="GPL-3.0-or-later",
    cmdclass={"build_ext": BuildPlainLibrary, "build_py": BuildWithProgram},
    options={"bdist_wheel": {"py_limited_api": "cp39"},
             "build": {"build_base": "build/pip", "force": True}},
    ext_modules=[Extension(
        "pcoll_torch.libgate",
        sorted(path for pattern in SOURCES for path in glob(pattern)),
        include_dirs=["."],
        libraries=["m"],
        extra_compile_args=["-std=gnu11", "-fvisibility=hidden", "-g0"],
        optional=not PROGRAM_PREFIX,  # Without a compiler, record() and replay() still work.
    )],
)
