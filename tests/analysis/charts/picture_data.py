"""Checks that an SVG picture shows the speedups of a wide CSV against the staleness.

usage: picture_data.py CSV SVG

The scales of the axes are unknown. They must be linear, and put a marker on every row and a
vertical line on every interval.
"""
import csv
import itertools
import re
import sys
from xml.etree import ElementTree

NUMBER = r"-?\d+\.?\d*"
PIXELS = 0.5


def numbers(text):
    return [float(number) for number in re.findall(NUMBER, text)]


def read_shapes(path):
    """Returns the markers as (x, y), and the vertical lines as (x, bottom, top)."""
    markers, lines = [], set()
    for element in ElementTree.parse(path).iter():
        outline = element.get("d", "")
        if element.tag.endswith("}use") and element.get("x") and element.get("y"):
            markers.append((float(element.get("x")), float(element.get("y"))))
        for line in re.findall(rf"M\s*({NUMBER}[ ,]{NUMBER}\s*L\s*{NUMBER}[ ,]{NUMBER})", outline):
            x0, y0, x1, y1 = numbers(line)
            if x0 == x1:
                lines.add((x0, max(y0, y1), min(y0, y1)))
    return markers, lines


def scale(value0, place0, value1, place1):
    return lambda value: place0 + (value - value0) * (place1 - place0) / (value1 - value0)


def is_among(shape, shapes):
    return any(all(abs(a - b) <= PIXELS for a, b in zip(shape, other)) for other in shapes)


def shows(points, intervals, markers, lines):
    """Tries each pair of lines as the leftmost and the rightmost interval."""
    left, right = min(intervals), max(intervals)
    for a, b in itertools.permutations(lines, 2):
        if b[0] - a[0] < 50 * PIXELS or a[1] - b[2] < 50 * PIXELS:
            continue
        x, y = scale(left[0], a[0], right[0], b[0]), scale(left[1], a[1], right[2], b[2])
        if (all(is_among((x(at), y(low), y(high)), lines) for at, low, high in intervals)
                and all(is_among((x(at), y(value)), markers) for at, value in points)):
            return True
    return False


def main(table, picture):
    with open(table) as file:
        rows = list(csv.DictReader(file))

    def columns(*names):
        return [tuple(float(row[name]) for name in names) for row in rows if row[names[-1]]]

    points = columns("staleness_mean", "speedup_goodput")
    intervals = columns("staleness_mean", "speedup_goodput_low", "speedup_goodput_high")
    if not 2 <= len(intervals) < len(points):
        sys.exit(f"{table}: expected a baseline and two or more settings with intervals")
    if not shows(points, intervals, *read_shapes(picture)):
        sys.exit(f"{picture} does not show the points {points} with the intervals {intervals}")


if __name__ == "__main__":
    main(*sys.argv[1:])
