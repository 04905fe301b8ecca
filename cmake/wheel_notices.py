"""The notices of the libraries that the wheel bundles.

wheel_notices.py write ENVIRONMENT DIRECTORY  collects them from a conda environment.
wheel_notices.py check WHEEL                  fails if a bundled shared library has none.
"""
import json
import re
import sys
import zipfile
from pathlib import Path

# The conda package of each library that the program contains or loads from the wheel.
PACKAGES = {"libgsl": "gsl", "libyaml": "yaml", "libmd": "libmd", "libz": "zlib",
            "libboost_context": "libboost", "libsmartcols": "util-linux",
            "libstdc++": "libstdcxx-devel_linux-*"}
HEADERS = {"Random123": "Random123/philox.h", "uthash": "uthash.h"}


def describe_package(environment: Path, package: str) -> str:
    record = json.loads(next(environment.glob(f"conda-meta/{package}-[0-9]*.json")).read_text())
    files = [path for path in sorted(Path(record["link"]["source"], "info/licenses").rglob("*"))
             if path.is_file()]
    # GCC's package has no such file, and its exception asks for none.
    if not files and "GCC-exception" not in record["license"]:
        sys.exit(f"The licence of {package} is no longer in conda's cache; remove {environment}.")
    title = (f"{record['name']} {record['version']}, build {record['build']} of conda-forge, under "
             f"{record['license']}.\nThe recipe in that package names its source code.\n")
    return "\n".join([title, *(path.read_text("utf-8", "replace") for path in files)])


def describe_header(header: Path) -> str:
    comment = re.match(r"\s*/\*(.*?Copyright.*?)\*/", header.read_text("utf-8"), re.S)
    if not comment:
        sys.exit(f"{header} does not begin with its licence.")
    return comment[1].lstrip()


def write(environment: Path, directory: Path) -> None:
    directory.mkdir(parents=True)
    for library, package in PACKAGES.items():
        (directory / f"{library}.txt").write_text(describe_package(environment, package), "utf-8")
    for library, header in HEADERS.items():
        text = describe_header(environment / "include" / header)
        (directory / f"{library}.txt").write_text(text, "utf-8")


def check(wheel: Path) -> None:
    with zipfile.ZipFile(wheel) as archive:
        names = archive.namelist()
    for library in re.findall(r"^[^/]*\.libs/([^-.\n]+)", "\n".join(names), re.M):
        if f"pcollsim/notices/{library}.txt" not in names:
            sys.exit(f"The wheel bundles {library} without a notice; add it to {__file__}.")


if __name__ == "__main__":
    if sys.argv[1:2] == ["write"] and len(sys.argv) == 4:
        write(Path(sys.argv[2]), Path(sys.argv[3]))
    elif sys.argv[1:2] == ["check"] and len(sys.argv) == 3:
        check(Path(sys.argv[2]))
    else:
        sys.exit(__doc__)
