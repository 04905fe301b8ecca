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
HEADERS = {"Random123": "Random123/philox.h"}
# Whoever passes these libraries on must offer their source.
COPYLEFT = {"gsl", "util-linux"}


def describe_source(recipe: Path) -> str:
    """Name the archive from which a package was built. Its recipe has one of two formats."""
    text = "".join(path.read_text("utf-8") for name in ("meta.yaml", "rendered_recipe.yaml")
                   for path in recipe.glob(name))
    url = re.search(r"\burl:[\s-]+(\w+://\S+)", text)
    digest = re.search(r"\bsha256: (\w{64})", text)
    if not url or not digest:
        sys.exit(f"{recipe} does not name the package's source.")
    return (f"Source: {url[1]}\nSHA-256: {digest[1]}\n"
            "Whoever distributes this wheel must also offer that archive, the package's recipe "
            "with its patches, and the source of pcollsim.\n")


def describe_package(environment: Path, package: str) -> str:
    record = json.loads(next(environment.glob(f"conda-meta/{package}-[0-9]*.json")).read_text())
    info, licence = Path(record["link"]["source"], "info"), record["license"]
    texts = [path.read_text("utf-8", "replace") for path in sorted(info.glob("licenses/**/*"))
             if path.is_file()]
    # GCC's package has no such file, and its exception asks for none.
    if not texts and "GCC-exception" not in licence:
        sys.exit(f"The licence of {package} is no longer in conda's cache; remove {environment}.")
    if package == "util-linux":
        # The package has only the licence of its programs. glibc has that of the library.
        licence = "LGPL-2.1-or-later"
        texts = [describe_header(environment / "include/libsmartcols/libsmartcols.h"),
                 next(environment.glob("*/sysroot/usr/share/licenses/glibc/COPYING.LIB"))
                 .read_text("utf-8")]
    title = (f"From {record['name']} {record['version']}, build {record['build']} of conda-forge, "
             f"under {licence}.")
    source = (describe_source(info / "recipe") if package in COPYLEFT
              else "The recipe in that package names its source code.\n")
    return "\n".join([title, source, *texts])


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
