"""Checks the relative links and anchors of all Markdown files, and that the manual lists its pages.

Run it in the root of the source tree. External links are not fetched.
"""
import re
import sys
from pathlib import Path

from markdown_files import SOURCE_FOLDERS, pages, prose


def anchors(page):
    headings = re.findall(r"^#+ (.*)", prose(page), flags=re.M)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def links(page):
    return [link for link in re.findall(r"\]\(([^)\s]+)\)", prose(page)) if "://" not in link]


def sources():
    """The files whose messages, help texts and comments can name a page."""
    suffixes = ".c", ".cmake", ".gp", ".h", ".in", ".ipynb", ".py", ".sh", ".toml", ".yaml"
    files = [*Path().glob("*"),
             *(file for folder in SOURCE_FOLDERS for file in Path(folder).rglob("*"))]
    # `validate` prints these notes outside the source tree, where a relative link would be dead.
    notes = Path("workloads/paper").glob("*.md")
    return [*notes, *(file for file in files if file.suffix in suffixes)]


def problems():
    manual = sorted(Path("docs").rglob("*.md"))
    if not manual:
        yield "no pages were found"
    for page in pages():
        for link in links(page):
            name, _, anchor = link.partition("#")
            target = page.parent / name if name else page
            if not target.exists():
                yield f"{page}: {link}: no such file"
            elif anchor and anchor not in anchors(target):
                yield f"{page}: {link}: no such heading"
    contents = Path("docs/README.md")
    for page in manual:
        if page != contents and str(page.relative_to("docs")) not in links(contents):
            yield f"{contents} does not link to {page}"
    for source in sources():
        # A long message can be split into adjacent string literals in the middle of a path.
        text = re.sub(r'"[\s\\]+"', "", source.read_text("utf-8"))
        for name, anchor in re.findall(r"(?<![\w/])(docs/[\w/-]+\.md)(?:#([\w-]+))?", text):
            if not Path(name).exists() or anchor and anchor not in anchors(Path(name)):
                yield f"{source} refers to {name} {anchor}, which does not exist"


sys.exit("\n".join(problems()) or 0)
