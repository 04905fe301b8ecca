"""The Markdown files of the source tree, whose root must be the working directory."""
import re
from pathlib import Path

SOURCE_FOLDERS = "analysis", "benchmarks", "cmake", "examples", "platforms", "sim", "workloads"


def pages():
    return sorted([*Path().glob("*.md"), *(page for folder in (*SOURCE_FOLDERS, "docs", "tests")
                                           for page in Path(folder).rglob("*.md"))])


def prose(page):
    """Returns the text with empty lines in place of its blocks of code."""
    return re.sub(r"^ *```.*?^ *```", lambda block: "\n" * block[0].count("\n"),
                  page.read_text("utf-8"), flags=re.M | re.S)
