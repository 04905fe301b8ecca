"""Checks that Markdown prose fits 100 columns. Tables, pictures and headings cannot be wrapped."""
import re
import sys

from markdown_files import pages, prose

sys.exit("\n".join(f"{page}:{number}: {len(line)} columns, expected at most 100"
                   for page in pages() for number, line in enumerate(prose(page).splitlines(), 1)
                   if len(line) > 100 and not re.match(r" *([|#<]|!\[|\S+$)", line)) or 0)
