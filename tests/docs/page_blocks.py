"""Turns the commands of a page into a script, and compares their output with the page.

    page_blocks.py script PAGE    prints the `sh` blocks; block N writes to $printed/N
    page_blocks.py check PAGE DIR compares the files in DIR with the page

A `text` block that follows an `sh` block with nothing between them shows the output of that block.
Its lines must be consecutive lines of the output, except that a line `...` stands for any number
of lines. After the comment `<!-- varies -->`, which is for runs in real time, numbers may differ.
"""
import re
import sys
from pathlib import Path

BLOCK = re.compile(r"^```sh\n(?P<commands>.*?)^```\n"
                   r"(?:\s*(?P<varies><!-- varies -->)?\s*^```text\n(?P<shown>.*?)^```)?",
                   re.M | re.S)
NUMBER = re.compile(r"[-+]?\d[\d.,]*(e[-+]\d+)?")


def normalised(text, varies):
    # Whether lines of progress appear depends on the speed of the computer.
    lines = [line.rstrip() for line in text.splitlines() if not line.startswith("progress: ")]
    # The last digits of a CSV cell depend on the version of SimGrid.
    lines = [re.sub(r"(\.\d{6})\d{6,}", r"\1", line) for line in lines]
    return [" ".join(NUMBER.sub("0", line).split()) for line in lines] if varies else lines


def is_excerpt(shown, printed, varies):
    pattern = "".join(r"(?:.*\n)*?" if line == "..." else re.escape(line) + "\n"
                      for line in normalised(shown, varies))
    return re.search("^" + pattern, "\n".join(normalised(printed, varies)) + "\n", re.M)


def differences(page, folder):
    text = page.read_text("utf-8")
    for number, block in enumerate(BLOCK.finditer(text)):
        if block["shown"] is None:
            continue
        printed = (folder / str(number)).read_text("utf-8")
        if not is_excerpt(block["shown"], printed, block["varies"]):
            line = text.count("\n", 0, block.start("shown"))
            yield f"{page}:{line}: the commands print this instead:\n{printed}"


def main(action, page, folder=None):
    if action == "check":
        return "\n".join(differences(Path(page), Path(folder))) or 0
    for number, block in enumerate(BLOCK.finditer(Path(page).read_text("utf-8"))):
        print(f'exec > "$printed/{number}" 2>&1\n{block["commands"]}')
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
